import { CONFIGURATIONS, MUTANTS } from "./configurations.ts";
import { search, story } from "./search.ts";

// `npm run model` explores every reachable state of the quorum protocol on three nodes and shows the violation that
// each rule prevents. `--quick` skips the large configurations, `--long` adds the largest (which take minutes), and
// `--traces` prints the steps to each violation.

const given = (option: string) => process.argv.includes(option);
const sizes = ["quick", ...(given("--quick") ? [] : ["full"]), ...(given("--long") ? ["long"] : [])];
const traces = given("--traces");
const count = (number: number, width: number) => number.toLocaleString("en").padStart(width);
let failed = 0;

console.log(
  `${"".padEnd(66)}${"states".padStart(10)}${"steps".padStart(12)}${"depth".padStart(7)}${"seconds".padStart(9)}`,
);
for (const { title, rules } of CONFIGURATIONS.filter(({ size }) => sizes.includes(size))) {
  const started = performance.now();
  const { states, transitions, depth, finished, violation } = search(rules);
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  console.log(
    `${title.padEnd(66)}${count(states, 10)}${count(transitions, 12)}${count(depth, 7)}${seconds.padStart(9)}`,
  );
  if (violation)
    console.log([`  violation: ${violation.property}`, ...story(violation.trace)].join("\n    "));
  if (!finished) failed += 1;
}

console.log("\nWithout one rule:");
for (const { title, rules } of MUTANTS) {
  const { states, violation } = search(rules);
  const verdict = violation
    ? `${violation.property}, after ${violation.trace.length} steps, ${count(states, 0)} states`
    : "NOT FOUND";
  console.log(`${title.padEnd(66)}${verdict}`);
  if (violation && traces) console.log(`    ${story(violation.trace).join("\n    ")}`);
  if (!violation) failed += 1;
}
if (failed > 0) console.error(`\n${failed} failed`);
process.exitCode = failed > 0 ? 1 : 0;
