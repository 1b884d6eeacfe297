import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readdir, realpath, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { installPackage } from "../../support/install-package.ts";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const execute = promisify(execFile);

/** Libraries imported by the releases' docs and the package's types. */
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

/** Creates an upgraded user project with the packed package and aliases for the earliest package names. */
export async function upgradedProject(): Promise<{ folder: string } & AsyncDisposable> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), "holdfast-upgraded-")));
  await installPackage(folder, LIBRARIES);
  const aliases = join(folder, "aliases");
  await execute(process.execPath, [join(ROOT, "scripts/package/aliases.ts"), aliases]);
  for (const file of await readdir(aliases)) {
    const installed = join(
      folder,
      "node_modules/@holdfast",
      file.replace(/^holdfast-|-\d+\.\d+\.\d+.*\.tgz$/g, ""),
    );
    await mkdir(installed, { recursive: true });
    await execute("tar", ["-xzf", join(aliases, file), "--strip-components=1", "-C", installed]);
  }
  return { folder, [Symbol.asyncDispose]: () => rm(folder, { recursive: true, force: true }) };
}
