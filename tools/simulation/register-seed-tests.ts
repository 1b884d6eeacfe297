import { describe, expect, it } from "vitest";
import { formatTimingViolation } from "./report.ts";
import type { SimulationKind } from "./requests-by-lock-kind.ts";
import type { RunResult } from "./run-seed.ts";
import { dispatchSeed, REAL_CODE } from "./run-seed-by-kind.ts";
import { isSafetyViolation } from "./violation-severity.ts";

/** Seeds per test. Small batches make failures easier to locate. */
const BATCH_SIZE = 20;
/** Timing false positives are rare, so exceeding this count in a batch means the code got slower. */
const MAX_RUNS_WITH_TIMING_FINDINGS = 1;

export const formatViolations = ({ violations }: Pick<RunResult, "violations">): string[] =>
  violations.map(({ promise, text }) => `${promise}: ${text}`);

/**
 * Each test file runs a subset of the seeds so two can run in parallel.
 *
 * @param primitive - Default: a lock type chosen by the seed.
 * @param expectedResults - Results that must occur more than ten times per batch.
 */
export function describeSeeds(
  first: number,
  last: number,
  primitive?: SimulationKind,
  expectedResults: readonly string[] = [],
): void {
  describe(`simulation of ${primitive ?? "locks"} with all fault types, seeds ${first} to ${last}`, () => {
    for (let from = first; from <= last; from += BATCH_SIZE) {
      const to = Math.min(from + BATCH_SIZE - 1, last);
      it(`seeds ${from} to ${to} violate no safety guarantee and stay within the limit on timing violations`, {
        timeout: 240_000,
      }, async () => {
        const safetyFailures: string[] = [];
        const timingFailures: string[] = [];
        const resultCounts = new Map<string, number>();
        let cycles = 0;
        for (let seed = from; seed <= to; seed++) {
          const run = await dispatchSeed(REAL_CODE, { seed, ...(primitive && { primitive }) });
          cycles += run.cycles;
          if (run.violations.some(isSafetyViolation))
            safetyFailures.push(...formatViolations(run).map((text) => `seed ${seed}: ${text}`));
          else if (run.violations.length > 0) timingFailures.push(formatTimingViolation(run));
          for (const [result, times] of Object.entries(run.answers ?? {}))
            resultCounts.set(result, (resultCounts.get(result) ?? 0) + times);
        }
        expect(safetyFailures).toEqual([]);
        for (const message of timingFailures) process.stderr.write(`${message}\n`);
        expect(timingFailures.length, timingFailures.join("\n")).toBeLessThanOrEqual(
          MAX_RUNS_WITH_TIMING_FINDINGS,
        );
        expect(cycles).toBeGreaterThan((to - from + 1) * 20);
        expect(expectedResults.filter((result) => !((resultCounts.get(result) ?? 0) > 10))).toEqual([]);
      });
    }
  });
}
