import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { build } from "vite";
import { watchScripts } from "./lua/regenerate-on-change.ts";
import { ENTRIES, PACKAGES } from "./package/entries.ts";

// `pnpm dev` runs the Worker's `dev.mjs` against the sources instead of the built package. Wrangler reloads
// automatically on changes while the database keeps running.

// Use the Worker's folder, because other tasks empty `dist`.
const DASHBOARD = ".wrangler/dashboard";
const TSCONFIG = ".wrangler/tsconfig.json";

watchScripts();
// Build the dashboard once, then start watching. Wrangler needs the pages at startup, and a watch build returns before
// they're written.
for (const watch of [null, {}])
  await build({
    configFile: join(PACKAGES, "service/dashboard/vite.config.ts"),
    logLevel: "error",
    build: { outDir: resolve(DASHBOARD), emptyOutDir: watch === null, watch },
  });

// Use tsconfig paths, because `wrangler dev` ignores `--alias`.
const paths = Object.fromEntries(
  Object.entries(ENTRIES).map(([subpath, source]) => [
    `holdfast${subpath.slice(1)}`,
    [join(PACKAGES, source)],
  ]),
);
writeFileSync(TSCONFIG, JSON.stringify({ extends: resolve("tsconfig.json"), compilerOptions: { paths } }));

process.argv.push(`--assets=${DASHBOARD}`, `--tsconfig=${TSCONFIG}`);
await import(import.meta.resolve("../apps/worker/dev.mjs"));
