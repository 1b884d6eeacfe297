import { CONFIGURATIONS, MUTANTS } from "./protocol-rules-and-mutants.ts";
import { formatTrace, search } from "./state-space-search.ts";

// `npm run model` explores every reachable state of the quorum protocol on three nodes and shows the violation that
// each rule prevents. `--quick` skips the large configurations, `--long` adds the largest (which take minutes), and
// `--traces` prints the steps to each violation.

const hasFlag = (option: string) => process.argv.includes(option);
const sizes = ["quick", ...(hasFlag("--quick") ? [] : ["full"]), ...(hasFlag("--long") ? ["long"] : [])];
const showTraces = hasFlag("--traces");
const formatCount = (number: number, width: number) => number.toLocaleString("en").padStart(width);
let failureCount = 0;

console.log(
  `${"".padEnd(66)}${"states".padStart(10)}${"steps".padStart(12)}${"depth".padStart(7)}${"seconds".padStart(9)}`,
);
for (const { title, rules } of CONFIGURATIONS.filter(({ size }) => sizes.includes(size))) {
  const startedAt = performance.now();
  const { states, transitions, depth, finished, violation } = search(rules);
  const seconds = ((performance.now() - startedAt) / 1000).toFixed(1);
  console.log(
    `${title.padEnd(66)}${formatCount(states, 10)}${formatCount(transitions, 12)}${formatCount(depth, 7)}${seconds.padStart(9)}`,
  );
  if (violation)
    console.log([`  violation: ${violation.property}`, ...formatTrace(violation.trace)].join("\n    "));
  if (!finished) failureCount += 1;
}

console.log("\nWithout one rule:");
for (const { title, rules } of MUTANTS) {
  const { states, violation } = search(rules);
  const verdict = violation
    ? `${violation.property}, after ${violation.trace.length} steps, ${formatCount(states, 0)} states`
    : "NOT FOUND";
  console.log(`${title.padEnd(66)}${verdict}`);
  if (violation && showTraces) console.log(`    ${formatTrace(violation.trace).join("\n    ")}`);
  if (!violation) failureCount += 1;
}
if (failureCount > 0) console.error(`\n${failureCount} failed`);
process.exitCode = failureCount > 0 ? 1 : 0;
