// Checks every lockfile entry against pnpm's supply-chain policies, such as the minimum release age, and installs
// nothing. The other scripts trust the lockfile, so `.ci/run` starts with this one.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { pnpm } from "./workspace.mjs";

console.error("Verifying the lockfile (the first run downloads every package's metadata)");
// pnpm skips a lockfile that it has verified before. Delete that record, but keep the cached metadata.
const cacheFolder = (await pnpm("cache", "path")).trim();
rmSync(join(cacheFolder, "lockfile-verified.jsonl"), { force: true });
await pnpm("install", "--frozen-lockfile", "--lockfile-only", "--no-trust-lockfile");
