import { FAULT_KINDS } from "../../../packages/dev/testing/simulation/index.ts";
import type { SimulateOptions } from "../options.ts";
import { type Outcome, openThread, type Thread } from "../pool.ts";
import type { Kind } from "../primitives.ts";
import { PRIMITIVE_NAMES } from "../primitives.ts";
import type { RunOptions } from "../run-seed.ts";
import { MUTANTS } from "./list/index.ts";
import type { Mutant } from "./mutant.ts";

/** Tests each mutant and prints the check that kills it. Returns false if any survive. */
export async function simulateMutants(options: SimulateOptions): Promise<boolean> {
  const started = performance.now();
  const print = (line: string) => void process.stdout.write(`${line}\n`);
  const chosen = MUTANTS.filter(
    ({ name, primitive }) =>
      (options.mutant ?? name) === name && (isLock(options.primitive) || options.primitive === primitive),
  );
  if (chosen.length === 0) throw new Error(`there is no mutant ${options.mutant}.`);
  print(row("mutant", "killed by", "seed", "runs", "the mistake"));
  const left = chosen.values();
  const survivors: string[] = [];
  let runs = 0;
  const work = async () => {
    const healthy = openThread();
    for (const mutant of left) {
      const verdict = await testMutant(mutant, runsOf(mutant, options), healthy);
      const { killed, broken } = verdict;
      runs += verdict.runs;
      if (!killed) survivors.push(mutant.name);
      const check = killed?.violations[0]?.promise ?? (broken ? "BROKEN" : "SURVIVED");
      const seed = killed ? `${killed.seed} (${killed.primitive})` : "";
      print(row(mutant.name, check, seed, String(verdict.runs), broken ?? mutant.what));
    }
    await healthy.close();
  };
  await Promise.all(Array.from({ length: options.jobs }, work));
  print(
    `${chosen.length} mutants, ${runs} runs, ${Math.round((performance.now() - started) / 1000)} s` +
      (survivors.length > 0 ? `\nsurvived, so a check is missing: ${survivors.join(", ")}` : ""),
  );
  print(`${chosen.length - survivors.length} passed, ${survivors.length} failed`);
  return survivors.length === 0;
}

interface Verdict {
  readonly runs: number;
  /** The run in which a check failed; undefined if the mutant survived. */
  readonly killed?: Outcome;
  /** Why the mutant couldn't be tested, making the result inconclusive. */
  readonly broken?: string;
}

/** Runs the mutant until a check fails or no runs remain. A failure only counts if the unmodified code passes. */
async function testMutant(mutant: Mutant, runs: readonly RunOptions[], healthy: Thread): Promise<Verdict> {
  const thread = openThread(mutant.name);
  let count = 0;
  try {
    for (const run of runs) {
      count++;
      const killed = await thread.run(run);
      if (killed.violations.length === 0) continue;
      const [sick] = (await healthy.run(run)).violations;
      if (!sick) return { runs: count, killed };
      throw new Error(`seed ${run.seed} also fails without the mutant: ${sick.promise}: ${sick.text}`);
    }
    return { runs: count };
  } catch (error) {
    return { runs: count, broken: String(error) };
  } finally {
    await thread.close();
  }
}

/** Command-line options override the mutant's. */
function runsOf(mutant: Mutant, options: SimulateOptions): RunOptions[] {
  const { seeds, from, primitive, scene = mutant.scene, faults } = options;
  const kind = isLock(mutant.primitive) ? (primitive ?? mutant.primitive) : mutant.primitive;
  const chosen = faults === FAULT_KINDS ? mutant.faults : faults;
  const inOrder = Array.from({ length: seeds }, (_, i) => from + i);
  return (mutant.seed === undefined ? inOrder : [mutant.seed, ...inOrder]).map((seed) => ({
    seed,
    ...(kind && { primitive: kind }),
    ...(scene && { scene }),
    ...(chosen && { faults: chosen }),
  }));
}

/** Whether this kind of run can test any lock mutant. Other mutants need their own kind. */
function isLock(kind: Kind | undefined): boolean {
  return kind === undefined || PRIMITIVE_NAMES.some((name) => name === kind);
}

function row(name: string, check: string, seed: string, runs: string, what: string): string {
  return `${name.padEnd(42)}${check.padEnd(14)}${seed.padEnd(18)}${runs.padStart(4)}  ${what}`;
}
