// Runs one of this repository's TypeScript scripts with the workspace's tools on PATH, even in a fresh clone.
import { argv } from "node:process";
import { run } from "./workspace.mjs";
import "./setup.mjs";

run("node", ...argv.slice(2));
