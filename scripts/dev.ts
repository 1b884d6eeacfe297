import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { build } from "vite";
import { watchScripts } from "./lua/watch.ts";
import { ENTRIES, PACKAGES } from "./package/entries.ts";

// `pnpm dev`: the Worker's own `dev.mjs`, with the sources in place of the built package. Wrangler then follows each change
// by itself, and the database keeps running.

// In the Worker's folder, and not in `dist`, which other tasks empty.
const DASHBOARD = ".wrangler/dashboard";
const TSCONFIG = ".wrangler/tsconfig.json";

watchScripts();
// Wrangler needs the pages at its start, and a build that watches does not wait for them.
for (const watch of [null, {}])
  await build({
    configFile: join(PACKAGES, "service/dashboard/vite.config.ts"),
    logLevel: "error",
    build: { outDir: resolve(DASHBOARD), emptyOutDir: watch === null, watch },
  });

// As the paths of a tsconfig.json, since `wrangler dev` ignores its flag `--alias`.
const paths = Object.fromEntries(
  Object.entries(ENTRIES).map(([subpath, source]) => [
    `holdfast${subpath.slice(1)}`,
    [join(PACKAGES, source)],
  ]),
);
writeFileSync(TSCONFIG, JSON.stringify({ extends: resolve("tsconfig.json"), compilerOptions: { paths } }));

process.argv.push(`--assets=${DASHBOARD}`, `--tsconfig=${TSCONFIG}`);
await import(import.meta.resolve("../apps/worker/dev.mjs"));
