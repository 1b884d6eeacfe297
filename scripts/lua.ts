import { writeFileSync } from "node:fs";
import { generate } from "./lua/generate.ts";
import { describeErrorLine } from "./lua/locate.ts";
import { SDK } from "./lua/sources.ts";

// `npm run generate`, after each change of Lua, makes the modules with the scripts of locks, `once` and jobs. A test fails if
// one is stale. `npm run generate -- acquire 412` prints the source line that an error of the server points at.

const [script, line] = process.argv.slice(2);
if (script === undefined) for (const [path, text] of generate()) writeFileSync(new URL(path, SDK), text);
else console.log(describeErrorLine(script, Number(line)));
