/** Whether to also run the tests that a merge doesn't wait for. The `nightly` and `release` workflows set this. */
export const RUNS_ALL_TESTS: boolean = Boolean(process.env.HOLDFAST_ALL_TESTS);

/**
 * The Vitest tag for those tests. Without `HOLDFAST_ALL_TESTS`, they're skipped. It never sets `skip: false`, which would
 * override an enclosing suite's `skip`.
 */
export const NIGHTLY_TAG = { name: "nightly", ...(!RUNS_ALL_TESTS && { skip: true }) } as const;

/** Returns the notice that keeps a test that only runs nightly from looking like a pass. */
export function nightlyNotice(tests: string): string {
  return `NOT RUN: ${tests}. Set HOLDFAST_ALL_TESTS=1 to run them.`;
}
