import { readFileSync } from "node:fs";
import { join, posix } from "node:path";

/** Maps each workspace export's import specifier to its source in `packages/`. */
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

/**
 * Maps each entry point's subpath to its source in `packages/`. Includes every workspace export except `./internal`.
 */
export function entriesIn(packages: string): Record<string, string> {
  const entries = Object.entries(workspaceExports(packages))
    .map(([name, source]) => [name.replace(/^@holdfast\/\w+/, "."), source])
    .filter(([subpath]) => subpath !== "./internal");
  return Object.fromEntries(entries);
}

export const PACKAGES = join(import.meta.dirname, "../../packages");
export const ENTRIES: Readonly<Record<string, string>> = entriesIn(PACKAGES);

/** Node-only entry points. All others also run at the edge and in browsers. */
export const NODE_ONLY: ReadonlySet<string> = new Set([
  "./testing/history",
  "./testing/node",
  "./testing/contract",
  "./testing/simulation",
  "./gateway",
]);

/**
 * Node-only entry points that share chunks with the edge entry points. They have to, because stores and errors are
 * passed between the two kinds.
 */
export const NODE_ONLY_SHARING_CHUNKS: ReadonlySet<string> = new Set([
  "./idempotency/express",
  "./idempotency/fastify",
]);

/** Entry points that are ESM-only, like the libraries they need. */
export const ESM_ONLY: ReadonlySet<string> = new Set([
  "./protocol",
  "./testing/contract",
  "./testing/simulation",
]);

/** The source of `dist/standalone/holdfast.js`, which Deno users copy. It isn't an entry point and shares no chunks. */
export const STANDALONE = { "standalone/holdfast": "sdk/standalone/index.ts" };

/** Executables and the files they launch. */
export const EXECUTABLES: Readonly<Record<string, string>> = {
  cli: "cli/cli.ts",
  serve: "cli/serve/index.ts",
  "gateway-cli": "dev/gateway/cli.ts",
  "embedded-process": "dev/gateway/engine/embedded-process.ts",
};

/** Libraries that users install themselves and share with the package. All others are bundled. */
export const EXTERNAL_LIBRARIES = [
  "@opentelemetry/api",
  "hono",
  "ioredis",
  "react",
  "redis",
  "vitest",
  "zod",
];

/** Replaces `EXTERNAL_LIBRARIES` when bundling the executables, whose users haven't installed anything else. */
export const EXECUTABLE_EXTERNALS = ["ioredis", "vitest"];

/** An entry point's path in `dist`, without the extension. Its types share this path. */
export function distPathOf(subpath: string): string {
  return subpath === "." ? "index" : subpath.slice(2);
}

export function sourcesOf(subpaths: readonly string[]): Record<string, string> {
  return Object.fromEntries(subpaths.map((subpath) => [distPathOf(subpath), ENTRIES[subpath] ?? ""]));
}

export function expectedExports(): string {
  const entries = Object.keys(ENTRIES).map((subpath) => {
    const file = `./dist/${distPathOf(subpath)}`;
    return [subpath, ESM_ONLY.has(subpath) ? `${file}.js` : { import: `${file}.js`, require: `${file}.cjs` }];
  });
  return JSON.stringify({ ...Object.fromEntries(entries), "./package.json": "./package.json" });
}
