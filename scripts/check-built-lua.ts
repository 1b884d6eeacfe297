import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { generate } from "./lua/generate-script-modules.ts";

// Fails unless the built package matches the Lua on disk. They can differ if the build is stale, or if a script was
// saved during a build and Turbo cached that build anyway.

const DIST = join(import.meta.dirname, "../dist");

const builtSources = globSync("*.js", { cwd: DIST }).map((file) => readFileSync(join(DIST, file), "utf8"));
const digests = [...generate().values()].join().match(/\b[0-9a-f]{40}\b/g) ?? [];
if (!digests.every((digest) => builtSources.some((code) => code.includes(digest)))) {
  console.error(
    "The Lua in dist/ does not match the source files. Run `pnpm build --force` in the repository root.",
  );
  process.exit(1);
}
