// `npm run setup` installs the workspace and links the Lua scripts. Other tasks run it first.
import { execFileSync } from "node:child_process";
import { fail, install, run } from "./workspace.mjs";

install("workspace");
if (
  execFileSync("node", ["--print", "process.features.typescript || ''"], { encoding: "utf8" }).trim() === ""
)
  fail(`Node 22.18 or newer is needed to work on Holdfast; this is Node ${process.versions.node}.
The workspace brings Node 24 along for Linux and macOS on x64 and arm64, unless optional dependencies are left out; there is
none here (${process.platform}-${process.arch}). Install Node 24 (https://nodejs.org) and start again.`);
run("node", "scripts/lua.ts");
