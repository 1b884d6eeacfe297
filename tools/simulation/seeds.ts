import { describe, expect, it } from "vitest";
import { CODE, runKind } from "./dispatch-seed.ts";
import type { Kind } from "./primitives.ts";
import { timingNote } from "./report.ts";
import type { RunResult } from "./run-seed.ts";
import { isOfSafety } from "./safety.ts";

/** Seeds per test. Small batches make failures easier to locate. */
const BATCH = 20;
/** Timing false positives are rare, so exceeding this count in a batch means the code got slower. */
const MAX_RUNS_WITH_TIMING_FINDINGS = 1;

export const told = ({ violations }: Pick<RunResult, "violations">): string[] =>
  violations.map(({ promise, text }) => `${promise}: ${text}`);

/**
 * Each test file runs a subset of the seeds so two can run in parallel.
 *
 * @param primitive - Default: a lock type chosen by the seed.
 * @param answers - Results that must occur more than ten times per batch.
 */
export function describeSeeds(
  first: number,
  last: number,
  primitive?: Kind,
  answers: readonly string[] = [],
): void {
  describe(`simulation of ${primitive ?? "locks"} with all fault types, seeds ${first} to ${last}`, () => {
    for (let from = first; from <= last; from += BATCH) {
      const to = Math.min(from + BATCH - 1, last);
      it(`seeds ${from} to ${to} violate no safety guarantee and stay within the limit on timing violations`, {
        timeout: 240_000,
      }, async () => {
        const broken: string[] = [];
        const late: string[] = [];
        const answered = new Map<string, number>();
        let cycles = 0;
        for (let seed = from; seed <= to; seed++) {
          const run = await runKind(CODE, { seed, ...(primitive && { primitive }) });
          cycles += run.cycles;
          if (run.violations.some(isOfSafety))
            broken.push(...told(run).map((text) => `seed ${seed}: ${text}`));
          else if (run.violations.length > 0) late.push(timingNote(run));
          for (const [answer, times] of Object.entries(run.answers ?? {}))
            answered.set(answer, (answered.get(answer) ?? 0) + times);
        }
        expect(broken).toEqual([]);
        for (const note of late) process.stderr.write(`${note}\n`);
        expect(late.length, late.join("\n")).toBeLessThanOrEqual(MAX_RUNS_WITH_TIMING_FINDINGS);
        expect(cycles).toBeGreaterThan((to - from + 1) * 20);
        expect(answers.filter((answer) => !((answered.get(answer) ?? 0) > 10))).toEqual([]);
      });
    }
  });
}
