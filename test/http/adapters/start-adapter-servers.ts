import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type App, startApp } from "../../platforms/start-example-apps.ts";
import { bundleApp } from "../../support/bundle-app.ts";
import { deployedCompatibility } from "../../support/start-built-worker.ts";
import { tempFolder } from "../../support/temp-folder.ts";
import { startWorkerd } from "../../support/workerd.ts";

type Env = Record<string, string>;

const sourcePath = (file: string) => join(import.meta.dirname, file);

/** @param example - The example that has the runtime installed. */
async function startBundled(
  example: string,
  [command = "", ...args]: readonly string[],
  env: Env,
): Promise<App> {
  const folder = tempFolder("forms");
  const file = join(folder.path, "server.mjs");
  await writeFile(file, await bundleApp(sourcePath("fetch-server.ts"), "node"));
  const { url, stop } = await startApp(example, command, [...args, file], env);
  return { url, stop: () => stop().then(folder.remove) };
}

async function startWorker(env: Env): Promise<App> {
  const modules = new Map([["index.js", await bundleApp(sourcePath("fetch-apps.ts"))]]);
  return startWorkerd({ name: "orders", modules, compatibility: await deployedCompatibility(), env });
}

const startOnNode = (env: Env) => startBundled("node-servers", [process.execPath], env);
const startFrameworkServer = (env: Env) =>
  startApp("node-servers", process.execPath, [sourcePath("node-server.ts")], env);

/** Starts a real server for each variant of the idempotency wrapper. */
export const SERVERS = {
  "a fetch handler on Node": (env) => startOnNode({ ...env, SHAPE: "request" }),
  "a handler of an event on Node": (env) => startOnNode({ ...env, SHAPE: "event" }),
  "Hono on Node": (env) => startOnNode({ ...env, SHAPE: "hono" }),
  Express: (env) => startFrameworkServer({ ...env, SHAPE: "Express" }),
  Fastify: (env) => startFrameworkServer({ ...env, SHAPE: "Fastify" }),
  "a plain Worker": (env) => startWorker({ ...env, SHAPE: "request" }),
  "Hono in a Worker": (env) => startWorker({ ...env, SHAPE: "hono" }),
  Bun: (env) => startBundled("bun-server", ["bun"], { ...env, SHAPE: "request" }),
  Deno: (env) =>
    startBundled("deno-deploy", ["deno", "run", "--allow-net=127.0.0.1", "--allow-env"], {
      ...env,
      SHAPE: "request",
    }),
  "Next.js": (env) => startApp("next", "next", ["start", "-H", "127.0.0.1"], env),
} satisfies Record<string, (env: Env) => Promise<App>>;
