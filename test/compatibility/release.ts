import { execFile } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import { mkdir, mkdtemp, readdir, realpath, rm } from "node:fs/promises";
import { stripTypeScriptTypes } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { installPackage } from "../support/installed.ts";
import { releaseSources } from "../support/released.ts";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const execute = promisify(execFile);

/** The libraries that the pages of the releases and the types of the package import. */
const LIBRARIES = [
  ...["@types/node", "@types/react", "react", "vitest", "@opentelemetry/api"],
  ...["@upstash/redis", "ioredis", "redis", "hono", "@hono/node-server", "@hono/zod-openapi", "zod", "jose"],
];

/** The import paths of a release, each with the file of its source. */
export async function entriesOf(commit: string): Promise<Record<string, string>> {
  const sources = releaseSources(commit);
  // The first releases were several packages.
  if (!existsSync(join(sources, "packages/core"))) {
    // Node runs no TypeScript below `node_modules`.
    const code = stripTypeScriptTypes(readFileSync(join(sources, "scripts/package/entries.ts"), "utf8"));
    const url = `data:text/javascript,${encodeURIComponent(code)}`;
    const { ENTRIES }: { ENTRIES: Record<string, string> } = await import(url);
    return Object.fromEntries(
      Object.entries(ENTRIES).map(([subpath, file]) => [
        join("holdfast", subpath),
        join(sources, "packages", file),
      ]),
    );
  }
  const entries = globSync(join(sources, "packages/*/")).flatMap((folder) => {
    const { name, exports = {} } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    return Object.keys(exports).map((subpath) => [
      join(name, subpath),
      join(folder, "src", subpath, "index.ts"),
    ]);
  });
  return Object.fromEntries(entries.filter(([, file = ""]) => existsSync(file)));
}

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
