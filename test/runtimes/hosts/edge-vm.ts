import { readFile } from "node:fs/promises";
import { EdgeVM } from "@edge-runtime/vm";
import { scenarios } from "../scenarios/index.ts";
import type { RunByName } from "./global.ts";

// Host for `@edge-runtime/vm`, where Vercel's tools run edge functions. It accepts scripts but not modules.

const [script = "", configJson = ""] = process.argv.slice(2);
const vm = new EdgeVM();
vm.evaluate(await readFile(script, "utf8"));
const runByName: RunByName = vm.evaluate("runByName");
for (const { name } of scenarios)
  console.log(JSON.stringify(await runByName(name, vm.evaluate(`(${configJson})`))));
// Timers in this VM always keep the process running, even those that only cancel abandoned requests.
process.exit();
