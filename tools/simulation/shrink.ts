import type { Violation } from "../../packages/dev/testing/history/index.ts";
import type { InjectedFault } from "../../packages/dev/testing/simulation/index.ts";
import type { RunOptions, RunResult } from "./run-seed.ts";

function firstOf({ violations }: RunResult, promise: string): Violation | undefined {
  return violations.find((violation) => violation.promise === promise);
}

/**
 * Reproduces a failure with as few faults as possible, within a run budget. Removes faults after the violation first,
 * then entire fault types and clients, then smaller groups.
 */
export async function shorten(
  run: RunOptions,
  promise: string,
  rerun: (run: RunOptions) => Promise<RunResult>,
  mostRuns: number,
): Promise<RunResult> {
  const without = new Set(run.without);
  const again = (more: Iterable<string> = []) => rerun({ ...run, without: new Set([...without, ...more]) });
  let best = await again();
  let runs = 1;
  const matter = () => best.injected.filter(({ id }) => !without.has(id));

  /** Drops faults after the violation, since they can't have caused it. */
  function cut(): void {
    const at = firstOf(best, promise)?.at ?? Number.POSITIVE_INFINITY;
    for (const { id, atMs } of best.injected) if (atMs > at) without.add(id);
  }

  async function leaveOut(which: (fault: InjectedFault) => boolean): Promise<void> {
    const ids = matter()
      .filter(which)
      .map(({ id }) => id);
    if (ids.length === 0 || runs >= mostRuns) return;
    runs++;
    const result = await again(ids);
    if (!firstOf(result, promise)) return;
    best = result;
    for (const id of ids) without.add(id);
    cut();
  }

  cut();
  for (const kind of new Set(matter().map((fault) => fault.kind)))
    await leaveOut((fault) => fault.kind === kind);
  for (const client of new Set(matter().map((fault) => fault.client)))
    await leaveOut((fault) => fault.client === client);
  const still = async (more: ReadonlySet<string>) => firstOf(await again(more), promise) !== undefined;
  for (const id of await shrink(matter(), still, mostRuns - runs)) without.add(id);
  const shortened = await again();
  return firstOf(shortened, promise) ? shortened : best;
}

/**
 * Omits as many faults as possible while the run still fails, using delta debugging (Zeller and Hildebrandt 2002)
 * within a run budget.
 *
 * @returns the IDs of the omitted faults.
 */
async function shrink(
  injected: readonly InjectedFault[],
  stillFails: (without: ReadonlySet<string>) => Promise<boolean>,
  mostRuns: number,
): Promise<ReadonlySet<string>> {
  let needed = injected.map(({ id }) => id);
  const all = new Set(needed);
  const complement = (kept: readonly string[]) => {
    const without = new Set(all);
    for (const id of kept) without.delete(id);
    return without;
  };
  let runs = 0;
  for (let pieces = 2; needed.length > 0 && runs < mostRuns; ) {
    const size = Math.ceil(needed.length / pieces);
    let smaller: string[] | undefined;
    for (let from = 0; from < needed.length && runs < mostRuns && !smaller; from += size) {
      const rest = [...needed.slice(0, from), ...needed.slice(from + size)];
      runs++;
      if (await stillFails(complement(rest))) smaller = rest;
    }
    if (smaller) {
      needed = smaller;
      pieces = Math.max(pieces - 1, 2);
    } else if (size > 1) {
      pieces = Math.min(pieces * 2, needed.length);
    } else {
      break;
    }
  }
  return complement(needed);
}
