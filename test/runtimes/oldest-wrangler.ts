import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { build } from "esbuild-oldest";
import { tempFolder } from "../support/temp-folder.ts";
import type { RunningWorker } from "../support/workerd.ts";

// The bundler and the runtime of the oldest supported wrangler. They're used directly because that wrangler can't be
// stopped from checking for updates.

export const OLDEST_WRANGLER = "3.66";
export const OLDEST_COMPATIBILITY_DATE = "2022-11-30";

const require = createRequire(import.meta.url);
const WORKERD_PATH: string = require("workerd-oldest").default;

/** Bundles a Worker with wrangler's settings. */
export async function bundleWorker(path: string): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [path],
    bundle: true,
    write: false,
    format: "esm",
    target: "es2022",
    conditions: ["workerd", "worker", "browser"],
    logLevel: "error",
  });
  return outputFiles.map(({ text }) => text).join("");
}

/** Starts a Worker that can reach only this machine. Its `HoldfastObject` class is bound as `HOLDFAST`. */
export async function startOldestWorkerd(
  code: string,
  compatibilityDate: string,
  env: Readonly<Record<string, string>>,
): Promise<RunningWorker> {
  const { path: folder, remove } = tempFolder("oldest");
  await writeFile(join(folder, "worker.js"), code);
  await writeFile(join(folder, "config.capnp"), configOf(compatibilityDate, env));
  const child = spawn(WORKERD_PATH, ["serve", join(folder, "config.capnp"), "--control-fd=3"], {
    stdio: ["ignore", "ignore", "inherit", "pipe"],
  });
  const closed = once(child, "close");
  const stop = async () => {
    child.kill("SIGKILL");
    await closed;
    remove();
  };
  // The first control message reports the port.
  for await (const line of createInterface({ input: child.stdio[3] as Readable }))
    return { url: `http://127.0.0.1:${JSON.parse(line).port}`, stop };
  await stop();
  throw new Error("workerd exited before it started listening");
}

function configOf(compatibilityDate: string, env: Readonly<Record<string, string>>): string {
  const variables = Object.entries(env).map(([name, value]) => `(name = "${name}", text = "${value}")`);
  return `using Workerd = import "/workerd/workerd.capnp";
const config :Workerd.Config = (
  services = [
    (name = "main", worker = (
      modules = [(name = "worker.js", esModule = embed "worker.js")],
      compatibilityDate = "${compatibilityDate}",
      bindings = [(name = "HOLDFAST", durableObjectNamespace = "HoldfastObject"), ${variables.join(", ")}],
      durableObjectNamespaces = [(className = "HoldfastObject", uniqueKey = "holdfast")],
      durableObjectStorage = (inMemory = void),
    )),
    (name = "internet", network = (allow = ["local"])),
  ],
  sockets = [(name = "http", address = "127.0.0.1:0", http = (), service = "main")],
);`;
}
