import process from "node:process";
import { scenarios } from "../scenarios/index.ts";
import { createContext, runScenario } from "../scenarios/scenario.ts";
import { tcpScenarios } from "../scenarios/tcp.ts";

// Host for Node, Deno, and Bun. Runs the given scenarios (default: all) and prints one JSON line each.

const { bun, deno, node } = process.versions;
print({ version: bun ?? deno ?? node });
const [configJson = "", names] = process.argv.slice(2);
const allScenarios = [...scenarios, ...tcpScenarios];
const context = createContext(JSON.parse(configJson));
for (const scenario of allScenarios)
  if (names === undefined || JSON.parse(names).includes(scenario.name))
    print(await runScenario(scenario, context));
// This process must exit on its own. Anything that keeps it alive would also hang a user's script.

function print(line: object): void {
  console.log(JSON.stringify(line));
}
