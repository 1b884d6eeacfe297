// `npm run setup` installs the workspace and links the Lua scripts. Other tasks run it first.
import { execFileSync } from "node:child_process";
import { fail, install, run } from "./workspace.mjs";

await install("workspace");
if (
  execFileSync("node", ["--print", "process.features.typescript || ''"], { encoding: "utf8" }).trim() === ""
)
  fail(`Node 22.18 or newer is needed to work on Holdfast; this is Node ${process.versions.node}.
The workspace installs Node 24 on Linux and macOS (x64 and arm64) unless optional dependencies are omitted, but it's
missing here (${process.platform}-${process.arch}). Install Node 24 (https://nodejs.org) and try again.`);
run("node", "scripts/lua.ts");
