import type { Violation } from "../../packages/dev/testing/history/index.ts";

/**
 * Timing checks. Their limits depend on a run's faults and how long the effects last, which can only be estimated. This
 * causes false positives, so violations are reported but don't fail the run.
 *
 * All other checks are safety checks, which do fail the run.
 */
const TIMING_CHECKS: ReadonlySet<string> = new Set([
  "availability",
  "claims",
  "last-look",
  "lasting",
  "leftovers",
  "liveness",
  "loss",
  "minority",
  "outages",
  "places",
  "refusals",
  "stalls",
  "successors",
  "wake-ups",
]);

export function isSafetyViolation({ promise }: Violation): boolean {
  return !TIMING_CHECKS.has(promise);
}

/** Returns the safety violations, or the timing violations if there are none. */
export function mostSevereViolations(violations: readonly Violation[]): readonly Violation[] {
  return violations.some(isSafetyViolation) ? violations.filter(isSafetyViolation) : violations;
}
