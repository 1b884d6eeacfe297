import { join, relative } from "node:path";
import { build } from "vite";
import { watchScripts } from "./lua/generate.ts";
import { ENTRIES, PACKAGES } from "./package/entries.ts";

// `pnpm dev`: the Worker's own `dev.mjs`, with the sources in place of the built package. Wrangler then follows each change
// by itself, and the database keeps running.

/** Not in `dist`, which other tasks empty. */
const DASHBOARD = join(PACKAGES, "../node_modules/.cache/dashboard");

watchScripts();
// Wrangler needs the pages at its start, and a build that watches does not wait for them.
for (const watch of [null, {}])
  await build({
    configFile: join(PACKAGES, "service/dashboard/vite.config.ts"),
    logLevel: "error",
    build: { outDir: DASHBOARD, emptyOutDir: watch === null, watch },
  });

const aliases = Object.entries(ENTRIES).map(
  ([subpath, source]) => `--alias=holdfast${subpath.slice(1)}:${relative(".", join(PACKAGES, source))}`,
);
process.argv.push(`--assets=${relative(".", DASHBOARD)}`, ...aliases);
await import(import.meta.resolve("../apps/worker/dev.mjs"));
