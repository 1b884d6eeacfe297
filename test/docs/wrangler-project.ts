import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, onTestFinished, vi } from "vitest";
import { installedPath, installPackage, userEnvironment } from "../support/install-package.ts";
import { tempFolder } from "../support/temp-folder.ts";

export const WAIT_OPTIONS = { timeout: 50_000 };

/** Keeps Wrangler offline. */
const OFFLINE_ENV = {
  WRANGLER_SEND_METRICS: "false",
  WRANGLER_WRITE_LOGS: "false",
  WRANGLER_HIDE_BANNER: "true",
  CLOUDFLARE_CF_FETCH_ENABLED: "false",
};

/** Creates a project with these files and the packed package. It's deleted after the test. */
export async function createProject(files: Readonly<Record<string, string>>) {
  const { path: cwd, remove } = tempFolder("guide");
  onTestFinished(remove);
  await installPackage(cwd, ["vitest", "wrangler"]);
  for (const [path, text] of Object.entries({ "package.json": '{ "type": "module" }', ...files })) {
    await mkdir(dirname(join(cwd, path)), { recursive: true });
    await writeFile(join(cwd, path), text);
  }
  // A separate registry hides other projects' Workers.
  const env = {
    ...userEnvironment(),
    ...OFFLINE_ENV,
    WRANGLER_REGISTRY_PATH: join(cwd, "registry"),
    NO_COLOR: "1",
  };
  return { cwd, env };
}

export type Project = Awaited<ReturnType<typeof createProject>>;

/** Runs until the test finishes. */
export async function startWranglerDev(project: Project, ...options: string[]) {
  const wrangler = join(await installedPath("wrangler"), "bin/wrangler.js");
  const args = [wrangler, "dev", "--ip", "127.0.0.1", "--port", "0", "--inspector-port", "0", ...options];
  const child = spawn(process.execPath, args, {
    ...project,
    stdio: ["ignore", "pipe", "pipe"],
    detached: true,
  });
  const exited = once(child, "close");
  onTestFinished(async () => {
    if (child.pid !== undefined && child.exitCode === null) process.kill(-child.pid, "SIGKILL");
    await exited;
  });
  let log = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (text) => {
      log += text;
    });
  const readyPattern = /Ready on http:\/\/(\S+)\s/;
  await vi.waitFor(() => expect(log).toMatch(readyPattern), WAIT_OPTIONS);
  return { host: readyPattern.exec(log)?.[1] ?? "", log: () => log };
}
