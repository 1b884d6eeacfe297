// The Worker imports the built package, so its tasks build that first. Otherwise they would deploy the code and the Lua of
// an earlier build.
import { env } from "node:process";
import { run } from "./workspace.mjs";

// Turbo has built it already, and other tasks are reading it.
if (env.TURBO_HASH === undefined) run("node", "scripts/run.mjs", "scripts/package/build.ts", "--no-types");
