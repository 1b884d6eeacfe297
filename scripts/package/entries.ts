import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";

/** What the workspace's packages export: the name that imports it, and its source below `packages/`. */
export function workspaceExports(packages: string): Record<string, string> {
  const exported = ["sdk", "service", "dev"].flatMap((folder) => {
    const { name, exports } = JSON.parse(readFileSync(join(packages, folder, "package.json"), "utf8"));
    return Object.entries<string>(exports).map(([subpath, source]) => [
      posix.join(name, subpath),
      posix.join(folder, source),
    ]);
  });
  return Object.fromEntries(exported);
}

/** The entries of the package: subpath, and source below `packages/`. They are all those exports but `./internal`. */
export function entriesIn(packages: string): Record<string, string> {
  const entries = Object.entries(workspaceExports(packages))
    .map(([name, source]) => [name.replace(/^@holdfast\/\w+/, "."), source])
    .filter(([subpath]) => subpath !== "./internal");
  return Object.fromEntries(entries);
}

export const PACKAGES = fileURLToPath(new URL("../../packages", import.meta.url));
export const ENTRIES: Readonly<Record<string, string>> = entriesIn(PACKAGES);

/** The entries for Node. All others also run at the edge and in browsers. */
export const FOR_NODE: ReadonlySet<string> = new Set([
  "./testing/history",
  "./testing/node",
  "./testing/contract",
  "./testing/simulation",
  "./gateway",
]);

/** These need Node too, but share their files with the others: stores and errors pass between them. */
export const FOR_NODE_SERVERS: ReadonlySet<string> = new Set([
  "./idempotency/express",
  "./idempotency/fastify",
]);

/** Entries that exist only as ES modules, like libraries that they need. */
export const ESM_ONLY: ReadonlySet<string> = new Set([
  "./protocol",
  "./testing/contract",
  "./testing/simulation",
]);

/** The source of `dist/standalone/holdfast.js`, which users of Deno copy. It is no entry, and shares no file with them. */
export const STANDALONE = { "standalone/holdfast": "sdk/standalone/index.ts" };

/** Programs, and the files that they start. */
export const PROGRAMS: Readonly<Record<string, string>> = {
  cli: "cli/cli.ts",
  serve: "cli/serve/index.ts",
  "gateway-cli": "dev/gateway/cli.ts",
  "embedded-process": "dev/gateway/engine/embedded-process.ts",
};

/** Libraries that users install themselves, so that they share one copy with the package. All others are bundled. */
export const USERS_OWN = ["@opentelemetry/api", "hono", "ioredis", "react", "redis", "vitest", "zod"];

/** The same for the programs: their users have installed nothing else. */
export const USERS_OWN_WITH_PROGRAMS = ["ioredis", "vitest"];

/** The path of an entry's code in `dist`, without its extension. Its types are beside it. */
export function fileOf(subpath: string): string {
  return subpath === "." ? "index" : subpath.slice(2);
}

/** The sources of entries, by the path of their code in `dist`. */
export function sourcesOf(subpaths: readonly string[]): Record<string, string> {
  return Object.fromEntries(subpaths.map((subpath) => [fileOf(subpath), ENTRIES[subpath] ?? ""]));
}

/** What package.json must have as `exports`, as JSON. */
export function expectedExports(): string {
  const entries = Object.keys(ENTRIES).map((subpath) => {
    const file = `./dist/${fileOf(subpath)}`;
    return [subpath, ESM_ONLY.has(subpath) ? `${file}.js` : { import: `${file}.js`, require: `${file}.cjs` }];
  });
  return JSON.stringify({ ...Object.fromEntries(entries), "./package.json": "./package.json" });
}
