import { writeScripts } from "./lua/generate-script-modules.ts";
import { describeErrorLine } from "./lua/locate-error-line.ts";

// Generates the script modules for locks, `once`, and jobs. `npm run generate -- acquire 412` prints the source line
// that a server error refers to.

const [script, line] = process.argv.slice(2);
if (script === undefined) writeScripts();
else console.log(describeErrorLine(script, Number(line)));
