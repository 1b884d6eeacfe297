import { FAULT_KINDS } from "../../packages/dev/testing/simulation/index.ts";
import { simulateMutants } from "./mutants/simulate-mutants.ts";
import { parseOptions, type SimulateOptions, USAGE } from "./options.ts";
import { addOutcome, formatFailure, formatSummary, formatTimingViolation, newTotals } from "./report.ts";
import type { RunOptions } from "./run-seed.ts";
import { dispatchSeed, REAL_CODE } from "./run-seed-by-kind.ts";
import { shrinkRun } from "./shrink-failing-run.ts";
import { isSafetyViolation, mostSevereViolations } from "./violation-severity.ts";
import { runAll } from "./worker-thread-pool.ts";

// `npm run simulate` runs the real SDK and scripts on real Valkey, with a simulated clock and network that depend only
// on a seed.

/** How many failing seeds to analyze. The rest are only counted. */
const MAX_EXPLAINED = 3;
const MAX_SHRINK_RUNS = 150;

let options: SimulateOptions | "help" | undefined;
try {
  options = parseOptions(process.argv.slice(2));
} catch (error) {
  process.stderr.write(`${(error as Error).message}\n\n${USAGE}\n`);
  process.exitCode = 2;
}
if (options === "help") process.stdout.write(`${USAGE}\n`);
else if (options) process.exitCode = (await (options.mutants ? simulateMutants : simulate)(options)) ? 0 : 1;

async function simulate({ seeds, from, primitive, scene, faults, jobs }: SimulateOptions): Promise<boolean> {
  const startedAt = performance.now();
  const totals = newTotals();
  const failingRuns: RunOptions[] = [];
  const timingOnlyRuns: RunOptions[] = [];
  const runs = Array.from({ length: seeds }, (_, i) => ({
    seed: from + i,
    faults,
    ...(primitive && { primitive }),
    ...(scene && { scene }),
  }));
  await runAll(runs, jobs, (outcome, run) => {
    addOutcome(totals, outcome);
    if (outcome.violations.some(isSafetyViolation)) failingRuns.push(run);
    else if (outcome.violations.length > 0) {
      timingOnlyRuns.push(run);
      process.stdout.write(`${formatTimingViolation(outcome)}\n`);
    }
  });
  failingRuns.sort((a, b) => a.seed - b.seed);
  // A single seed is run for debugging, so explain timing violations too.
  const runsToExplain =
    seeds === 1 ? [...failingRuns, ...timingOnlyRuns] : failingRuns.slice(0, MAX_EXPLAINED);
  for (const run of runsToExplain) process.stdout.write(`${await explain(run)}\n\n`);
  if (failingRuns.length > 0)
    process.stdout.write(`failing seeds: ${failingRuns.map(({ seed }) => seed).join(" ")}\n`);
  if (timingOnlyRuns.length > 0)
    process.stdout.write(`runs with findings of timing only: ${timingOnlyRuns.length}\n`);
  process.stdout.write(`${formatSummary(totals, performance.now() - startedAt)}\n`);
  return failingRuns.length === 0;
}

/** Finds the smallest set of faults that still makes the same check fail. */
async function explain(run: RunOptions): Promise<string> {
  const rerun = (options: RunOptions) => dispatchSeed(REAL_CODE, options);
  const [first] = mostSevereViolations((await rerun(run)).violations);
  if (!first) return `seed ${run.seed} fails only after other runs, so it depends on more than its seed`;
  const minimized = await shrinkRun(run, first.promise, rerun, MAX_SHRINK_RUNS);
  const { primitive, scene, faults = FAULT_KINDS } = run;
  const flags = [
    primitive ? ` --primitive ${primitive}` : "",
    scene ? ` --scene ${scene}` : "",
    faults.length < FAULT_KINDS.length ? ` --faults ${faults.join() || "none"}` : "",
  ].join("");
  return formatFailure(minimized, `npm run simulate -- --from ${run.seed} --seeds 1${flags}`);
}
