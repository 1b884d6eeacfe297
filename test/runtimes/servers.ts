import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { bundleApp } from "../support/bundle-app.ts";
import { deployedCompatibility } from "../support/start-built-worker.ts";
import { tempFolder } from "../support/temp-folder.ts";
import { startWorkerd } from "../support/workerd.ts";
import { bunFile, denoFile } from "./executables.ts";

/** Serves the Hono app that's the default export of `app`, and returns the server's URL. */
type StartServer = (stack: AsyncDisposableStack, app: URL) => Promise<string>;

const HOST_SCRIPT = join(import.meta.dirname, "../http/hono-server.ts");

function inChildProcess(file: string, ...args: string[]): StartServer {
  return async (stack, app) => {
    const folder = stack.use(tempFolder("server")).path;
    writeFileSync(join(folder, "host.mjs"), await bundleApp(HOST_SCRIPT, "node"));
    writeFileSync(join(folder, "app.mjs"), await bundleApp(fileURLToPath(app), "node"));
    writeFileSync(
      join(folder, "server.mjs"),
      'import app from "./app.mjs"; import { listen } from "./host.mjs"; listen(app);',
    );
    const child = spawn(file, [...args, "server.mjs"], { cwd: folder, stdio: ["ignore", "pipe", "inherit"] });
    const closed = once(child, "close");
    stack.defer(async () => {
      child.kill("SIGKILL");
      await closed;
    });
    const [port] = await once(createInterface({ input: child.stdout }), "line");
    return `http://127.0.0.1:${port}`;
  };
}

export const onNode = (inspectorPort: number): StartServer =>
  inChildProcess(process.execPath, `--inspect=127.0.0.1:${inspectorPort}`, "--inspect-publish-uid=http");

export const inWorkerd =
  (inspectorPort?: number): StartServer =>
  async (stack, app) => {
    const modules = new Map([["index.js", await bundleApp(fileURLToPath(app))]]);
    const { url, stop } = await startWorkerd({
      name: "app",
      modules,
      compatibility: await deployedCompatibility(),
      ...(inspectorPort !== undefined && { inspectorPort }),
    });
    stack.defer(stop);
    return url;
  };

export const SERVERS: Readonly<Record<string, StartServer>> = {
  "@hono/node-server": inChildProcess(process.execPath),
  Bun: inChildProcess(bunFile, "run"),
  Deno: inChildProcess(denoFile, "run", "--no-prompt", "--allow-net=127.0.0.1"),
  workerd: inWorkerd(),
};
