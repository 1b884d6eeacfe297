import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { afterAll, beforeAll } from "vitest";
import { startReaper } from "../../../../packages/dev/testing/node/redis-process.ts";
import { bundleApp } from "../../../support/bundle-app.ts";
import { tempFolder } from "../../../support/temp-folder.ts";

// These tests start workerd directly because Miniflare hides the process and restarts it automatically.

/** A workerd process that runs `worker-entry.ts` and stores its objects' SQLite files on disk. */
export interface Runtime {
  /** Changes with each restart. */
  url(): string;
  /** Kills workerd with SIGKILL and switches to a new process using the same files. */
  killAndRestart(): Promise<void>;
}

const CONFIG = `
using Workerd = import "/workerd/workerd.capnp";
const config :Workerd.Config = (
  sockets = [(name = "http", address = "127.0.0.1:0", http = (), service = "worker")],
  services = [
    (name = "disk", disk = (path = "storage", writable = true)),
    (name = "worker", worker = (
      modules = [(name = "worker.js", esModule = embed "worker.js")],
      compatibilityDate = "2026-01-01",
      compatibilityFlags = ["unsafe_module"],
      durableObjectNamespaces = [
        (className = "WatchedObject", uniqueKey = "holdfast", enableSql = true),
        (className = "WithoutSqlite", uniqueKey = "without-sqlite"),
        (className = "WithoutFetch", uniqueKey = "without-fetch", enableSql = true),
        (className = "NotExported", uniqueKey = "not-exported", enableSql = true),
        (className = "Counter", uniqueKey = "counter", enableSql = true),
      ],
      durableObjectStorage = (localDisk = "disk"),
      bindings = [
        (name = "HOLDFAST", durableObjectNamespace = "WatchedObject"),
        (name = "WithoutSqlite", durableObjectNamespace = "WithoutSqlite"),
        (name = "WithoutFetch", durableObjectNamespace = "WithoutFetch"),
        (name = "NotExported", durableObjectNamespace = "NotExported"),
        (name = "Counter", durableObjectNamespace = "Counter"),
      ],
    )),
  ],
);`;

/** Runs workerd for the current test file. */
export function withRuntime(): Runtime {
  let runtime: (Runtime & AsyncDisposable) | undefined;
  beforeAll(async () => {
    runtime = await startRuntime();
  });
  afterAll(() => runtime?.[Symbol.asyncDispose]());
  const requireRuntime = () => {
    if (!runtime) throw new Error("workerd exists only while tests run");
    return runtime;
  };
  return { url: () => requireRuntime().url(), killAndRestart: () => requireRuntime().killAndRestart() };
}

async function startRuntime(): Promise<Runtime & AsyncDisposable> {
  const { path: folder, remove } = tempFolder("object");
  const worker = await bundleApp(join(import.meta.dirname, "worker-entry.ts"));
  await writeFile(join(folder, "worker.js"), worker);
  await writeFile(join(folder, "config.capnp"), CONFIG);
  await mkdir(join(folder, "storage"));
  let current = await startWorkerd(folder);
  return {
    url: () => current.url,
    async killAndRestart() {
      // Start the replacement first, because startup on a busy machine takes longer than clients keep retrying. It
      // doesn't open any files until its first request.
      const next = await startWorkerd(folder);
      await current.kill();
      current = next;
    },
    async [Symbol.asyncDispose]() {
      await current.kill();
      remove();
    },
  };
}

async function startWorkerd(folder: string) {
  const reaper = startReaper(folder);
  const args = ["serve", "config.capnp", "--experimental", "--control-fd=3"];
  const child = spawn(findWorkerd(), args, { cwd: folder, stdio: ["ignore", "ignore", "pipe", "pipe"] });
  reaper.watch(child.pid);
  const exited = once(child, "close");
  let log = "";
  child.stderr?.on("data", (text) => {
    log += text;
  });
  const listening = once(createInterface(child.stdio[3] as Readable), "line");
  const line = await Promise.race([listening, exited.then(() => undefined)]);
  if (!line) throw new Error(`workerd did not start: ${log}`);
  return {
    url: `http://127.0.0.1:${JSON.parse(line[0]).port}`,
    async kill(): Promise<void> {
      child.kill("SIGKILL");
      await exited;
      reaper.watch(undefined);
      reaper.dismiss();
    },
  };
}

function findWorkerd(): string {
  const miniflare = createRequire(import.meta.url).resolve("miniflare");
  return createRequire(miniflare)("workerd").default;
}
