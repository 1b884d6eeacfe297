// Runs one of this repository's TypeScript scripts, even in a fresh clone. `setup.mjs && node …` wouldn't work, because
// the shell would reuse the system `node` instead of the newly installed one.
import { argv } from "node:process";
import { run } from "./workspace.mjs";
import "./setup.mjs";

run("node", ...argv.slice(2));
