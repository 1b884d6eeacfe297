import { FAULT_KINDS } from "../../../packages/dev/testing/simulation/index.ts";
import type { SimulateOptions } from "../options.ts";
import type { SimulationKind } from "../requests-by-lock-kind.ts";
import { PRIMITIVE_NAMES } from "../requests-by-lock-kind.ts";
import type { RunOptions } from "../run-seed.ts";
import { openThread, type RunOutcome, type Thread } from "../worker-thread-pool.ts";
import { MUTANTS } from "./list/index.ts";
import type { Mutant } from "./load-mutant.ts";

/** Tests each mutant and prints the check that kills it. Returns false if any survive. */
export async function simulateMutants(options: SimulateOptions): Promise<boolean> {
  const startedAt = performance.now();
  const print = (line: string) => void process.stdout.write(`${line}\n`);
  const selectedMutants = MUTANTS.filter(
    ({ name, primitive }) =>
      (options.mutant ?? name) === name && (isLockKind(options.primitive) || options.primitive === primitive),
  );
  if (selectedMutants.length === 0) throw new Error(`there is no mutant ${options.mutant}.`);
  print(formatRow("mutant", "killed by", "seed", "runs", "the mistake"));
  const pendingMutants = selectedMutants.values();
  const survivors: string[] = [];
  let runs = 0;
  const runWorker = async () => {
    const baselineThread = openThread();
    for (const mutant of pendingMutants) {
      const verdict = await testMutant(mutant, runsOf(mutant, options), baselineThread);
      const { killingRun, errorMessage } = verdict;
      runs += verdict.runs;
      if (!killingRun) survivors.push(mutant.name);
      const check = killingRun?.violations[0]?.promise ?? (errorMessage ? "BROKEN" : "SURVIVED");
      const seed = killingRun ? `${killingRun.seed} (${killingRun.primitive})` : "";
      print(formatRow(mutant.name, check, seed, String(verdict.runs), errorMessage ?? mutant.description));
    }
    await baselineThread.close();
  };
  await Promise.all(Array.from({ length: options.jobs }, runWorker));
  print(
    `${selectedMutants.length} mutants, ${runs} runs, ${Math.round((performance.now() - startedAt) / 1000)} s` +
      (survivors.length > 0 ? `\nsurvived, so a check is missing: ${survivors.join(", ")}` : ""),
  );
  print(`${selectedMutants.length - survivors.length} passed, ${survivors.length} failed`);
  return survivors.length === 0;
}

interface Verdict {
  readonly runs: number;
  /** The run in which a check failed; undefined if the mutant survived. */
  readonly killingRun?: RunOutcome;
  /** Why the mutant couldn't be tested, making the result inconclusive. */
  readonly errorMessage?: string;
}

/** Runs the mutant until a check fails or no runs remain. A failure only counts if the unmodified code passes. */
async function testMutant(
  mutant: Mutant,
  runs: readonly RunOptions[],
  baselineThread: Thread,
): Promise<Verdict> {
  const thread = openThread(mutant.name);
  let count = 0;
  try {
    for (const run of runs) {
      count++;
      const killingRun = await thread.run(run);
      if (killingRun.violations.length === 0) continue;
      const [baselineViolation] = (await baselineThread.run(run)).violations;
      if (!baselineViolation) return { runs: count, killingRun };
      throw new Error(
        `seed ${run.seed} also fails without the mutant: ${baselineViolation.promise}: ${baselineViolation.text}`,
      );
    }
    return { runs: count };
  } catch (error) {
    return { runs: count, errorMessage: String(error) };
  } finally {
    await thread.close();
  }
}

/** Command-line options override the mutant's. */
function runsOf(mutant: Mutant, options: SimulateOptions): RunOptions[] {
  const { seeds, from, primitive, scene = mutant.scene, faults } = options;
  const kind = isLockKind(mutant.primitive) ? (primitive ?? mutant.primitive) : mutant.primitive;
  const selectedFaults = faults === FAULT_KINDS ? mutant.faults : faults;
  const seedRange = Array.from({ length: seeds }, (_, i) => from + i);
  return (mutant.seed === undefined ? seedRange : [mutant.seed, ...seedRange]).map((seed) => ({
    seed,
    ...(kind && { primitive: kind }),
    ...(scene && { scene }),
    ...(selectedFaults && { faults: selectedFaults }),
  }));
}

/** Whether this kind of run can test any lock mutant. Other mutants need their own kind. */
function isLockKind(kind: SimulationKind | undefined): boolean {
  return kind === undefined || PRIMITIVE_NAMES.some((name) => name === kind);
}

function formatRow(name: string, check: string, seed: string, runs: string, description: string): string {
  return `${name.padEnd(42)}${check.padEnd(14)}${seed.padEnd(18)}${runs.padStart(4)}  ${description}`;
}
