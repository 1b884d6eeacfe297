import { FAULT_KINDS } from "../../packages/dev/testing/simulation/index.ts";
import { CODE, runKind } from "./dispatch-seed.ts";
import { simulateMutants } from "./mutants/simulate-mutants.ts";
import { parseOptions, type SimulateOptions, USAGE } from "./options.ts";
import { runAll } from "./pool.ts";
import { add, failure, newTotals, summary, timingNote } from "./report.ts";
import type { RunOptions } from "./run-seed.ts";
import { gravestOf, isOfSafety } from "./safety.ts";
import { shorten } from "./shrink.ts";

// `npm run simulate` runs the real SDK and scripts on real Valkey, with a simulated clock and network that depend only
// on a seed.

/** How many failing seeds to analyze. The rest are only counted. */
const MAX_EXPLAINED = 3;
const SHORTENING_RUNS = 150;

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
  const started = performance.now();
  const totals = newTotals();
  const failing: RunOptions[] = [];
  const late: RunOptions[] = [];
  const runs = Array.from({ length: seeds }, (_, i) => ({
    seed: from + i,
    faults,
    ...(primitive && { primitive }),
    ...(scene && { scene }),
  }));
  await runAll(runs, jobs, (outcome, run) => {
    add(totals, outcome);
    if (outcome.violations.some(isOfSafety)) failing.push(run);
    else if (outcome.violations.length > 0) {
      late.push(run);
      process.stdout.write(`${timingNote(outcome)}\n`);
    }
  });
  failing.sort((a, b) => a.seed - b.seed);
  // A single seed is run for debugging, so explain timing violations too.
  const explained = seeds === 1 ? [...failing, ...late] : failing.slice(0, MAX_EXPLAINED);
  for (const run of explained) process.stdout.write(`${await explain(run)}\n\n`);
  if (failing.length > 0)
    process.stdout.write(`failing seeds: ${failing.map(({ seed }) => seed).join(" ")}\n`);
  if (late.length > 0) process.stdout.write(`runs with findings of timing only: ${late.length}\n`);
  process.stdout.write(`${summary(totals, performance.now() - started)}\n`);
  return failing.length === 0;
}

/** Finds the smallest set of faults that still makes the same check fail. */
async function explain(run: RunOptions): Promise<string> {
  const rerun = (options: RunOptions) => runKind(CODE, options);
  const [first] = gravestOf((await rerun(run)).violations);
  if (!first) return `seed ${run.seed} fails only after other runs, so it depends on more than its seed`;
  const shortened = await shorten(run, first.promise, rerun, SHORTENING_RUNS);
  const { primitive, scene, faults = FAULT_KINDS } = run;
  const chosen = [
    primitive ? ` --primitive ${primitive}` : "",
    scene ? ` --scene ${scene}` : "",
    faults.length < FAULT_KINDS.length ? ` --faults ${faults.join() || "none"}` : "",
  ].join("");
  return failure(shortened, `npm run simulate -- --from ${run.seed} --seeds 1${chosen}`);
}
