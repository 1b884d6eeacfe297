import process from "node:process";
import { scenarios } from "../scenarios/index.ts";
import { createWorld, runScenario } from "../scenarios/scenario.ts";
import { tcpScenarios } from "../scenarios/tcp.ts";

// Host for Node, Deno, and Bun. Runs the given scenarios (default: all) and prints one JSON line each.

const { bun, deno, node } = process.versions;
print({ version: bun ?? deno ?? node });
const [setting = "", names] = process.argv.slice(2);
const all = [...scenarios, ...tcpScenarios];
const world = createWorld(JSON.parse(setting));
for (const scenario of all)
  if (names === undefined || JSON.parse(names).includes(scenario.name))
    print(await runScenario(scenario, world));
// This process must exit on its own. Anything that keeps it alive would also hang a user's script.

function print(line: object): void {
  console.log(JSON.stringify(line));
}
