// `npm start` installs the libraries (but not the workspace tools), builds the package, and runs the demo. It works in
// a fresh clone with only Node and npm.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { execPath, exit } from "node:process";
import { install, ROOT } from "./workspace.mjs";

await install("build");
console.error("Building the package");
await Promise.all([run("scripts/package/build.ts", "--no-types"), run("scripts/start/install-database.ts")]);
await import("./start.ts");

/** @param {string[]} args */
async function run(...args) {
  const [code] = await once(spawn(execPath, args, { cwd: ROOT, stdio: "inherit" }), "close");
  if (code !== 0) exit(1);
}
