import type { Violation } from "../../packages/dev/testing/history/index.ts";
import type { InjectedFault } from "../../packages/dev/testing/simulation/index.ts";
import type { RunOptions, RunResult } from "./run-seed.ts";

function firstViolation({ violations }: RunResult, checkName: string): Violation | undefined {
  return violations.find((violation) => violation.promise === checkName);
}

/**
 * Reproduces a failure with as few faults as possible, within a run budget. Removes faults after the violation first,
 * then entire fault types and clients, then smaller groups.
 */
export async function shrinkRun(
  run: RunOptions,
  checkName: string,
  rerun: (run: RunOptions) => Promise<RunResult>,
  maxRuns: number,
): Promise<RunResult> {
  const without = new Set(run.without);
  const rerunWithout = (extraIds: Iterable<string> = []) =>
    rerun({ ...run, without: new Set([...without, ...extraIds]) });
  let best = await rerunWithout();
  let runs = 1;
  const remainingFaults = () => best.injected.filter(({ id }) => !without.has(id));

  /** Drops faults after the violation, since they can't have caused it. */
  function dropLaterFaults(): void {
    const at = firstViolation(best, checkName)?.at ?? Number.POSITIVE_INFINITY;
    for (const { id, atMs } of best.injected) if (atMs > at) without.add(id);
  }

  async function tryOmitting(predicate: (fault: InjectedFault) => boolean): Promise<void> {
    const ids = remainingFaults()
      .filter(predicate)
      .map(({ id }) => id);
    if (ids.length === 0 || runs >= maxRuns) return;
    runs++;
    const result = await rerunWithout(ids);
    if (!firstViolation(result, checkName)) return;
    best = result;
    for (const id of ids) without.add(id);
    dropLaterFaults();
  }

  dropLaterFaults();
  for (const kind of new Set(remainingFaults().map((fault) => fault.kind)))
    await tryOmitting((fault) => fault.kind === kind);
  for (const client of new Set(remainingFaults().map((fault) => fault.client)))
    await tryOmitting((fault) => fault.client === client);
  const failsWithout = async (extraIds: ReadonlySet<string>) =>
    firstViolation(await rerunWithout(extraIds), checkName) !== undefined;
  for (const id of await deltaDebug(remainingFaults(), failsWithout, maxRuns - runs)) without.add(id);
  const minimized = await rerunWithout();
  return firstViolation(minimized, checkName) ? minimized : best;
}

/**
 * Omits as many faults as possible while the run still fails, using delta debugging (Zeller and Hildebrandt 2002)
 * within a run budget.
 *
 * @returns the IDs of the omitted faults.
 */
async function deltaDebug(
  injected: readonly InjectedFault[],
  stillFails: (without: ReadonlySet<string>) => Promise<boolean>,
  maxRuns: number,
): Promise<ReadonlySet<string>> {
  let neededIds = injected.map(({ id }) => id);
  const allIds = new Set(neededIds);
  const complement = (keptIds: readonly string[]) => {
    const omittedIds = new Set(allIds);
    for (const id of keptIds) omittedIds.delete(id);
    return omittedIds;
  };
  let runs = 0;
  for (let chunkCount = 2; neededIds.length > 0 && runs < maxRuns;) {
    const size = Math.ceil(neededIds.length / chunkCount);
    let smaller: string[] | undefined;
    for (let from = 0; from < neededIds.length && runs < maxRuns && !smaller; from += size) {
      const rest = [...neededIds.slice(0, from), ...neededIds.slice(from + size)];
      runs++;
      if (await stillFails(complement(rest))) smaller = rest;
    }
    if (smaller) {
      neededIds = smaller;
      chunkCount = Math.max(chunkCount - 1, 2);
    } else if (size > 1) {
      chunkCount = Math.min(chunkCount * 2, neededIds.length);
    } else {
      break;
    }
  }
  return complement(neededIds);
}
