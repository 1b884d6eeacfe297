import type { Violation } from "../../packages/dev/testing/history/index.ts";

/**
 * The checks of how soon something happens. Their limits depend on which faults a run had and on how long each is felt,
 * which can only be estimated. So they raise false alarms, and their findings are reported without failing a run.
 *
 * Every other check is one of safety, and decides.
 */
const OF_TIMING: ReadonlySet<string> = new Set([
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

export function isOfSafety({ promise }: Violation): boolean {
  return !OF_TIMING.has(promise);
}

/** The violations of safety, or if there are none, those of timing. */
export function gravestOf(violations: readonly Violation[]): readonly Violation[] {
  return violations.some(isOfSafety) ? violations.filter(isOfSafety) : violations;
}
