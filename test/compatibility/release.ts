import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readdir, realpath, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { installPackage } from "../support/installed.ts";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const execute = promisify(execFile);

/** The libraries that the pages of the releases and the types of the package import. */
const LIBRARIES = [
  ...["@types/node", "@types/react", "react", "vitest", "@opentelemetry/api"],
  ...[
    "@upstash/redis",
    "@upstash/lock",
    "ioredis",
    "redis",
    "hono",
    "@hono/node-server",
    "@hono/zod-openapi",
    "zod",
    "jose",
  ],
];

/** A user's project after the upgrade: the packed package, and the aliases under the names of the first releases. */
export async function upgradedProject(): Promise<{ folder: string } & AsyncDisposable> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), "holdfast-upgraded-")));
  await installPackage(folder, LIBRARIES);
  const aliases = join(folder, "aliases");
  await execute(process.execPath, [join(ROOT, "scripts/package/aliases.ts"), aliases]);
  for (const file of await readdir(aliases)) {
    const installed = join(folder, "node_modules/@holdfast", file.replace(/^holdfast-|-[\d.]+\.tgz$/g, ""));
    await mkdir(installed, { recursive: true });
    await execute("tar", ["-xzf", join(aliases, file), "--strip-components=1", "-C", installed]);
  }
  return { folder, [Symbol.asyncDispose]: () => rm(folder, { recursive: true, force: true }) };
}
