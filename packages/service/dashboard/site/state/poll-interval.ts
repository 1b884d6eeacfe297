/** A tab is idle after this long without input. */
export const UNUSED_AFTER_MS = 120_000;
const MAX_PAUSE_MS = 600_000;

/** Returns the polling delay. The delay grows while the tab is idle, because each request is billed. */
export function slowDown(pauseMs: number, unusedMs: number): number {
  if (unusedMs < UNUSED_AFTER_MS) return pauseMs;
  return Math.max(pauseMs, Math.min(2 * unusedMs, MAX_PAUSE_MS));
}
