/** A tab counts as unused after this long without input. */
export const UNUSED_AFTER_MS = 120_000;
const MAX_PAUSE_MS = 600_000;

/** Returns the pause between two requests. Each is billed, so it grows while the tab is not used. */
export function slowDown(pauseMs: number, unusedMs: number): number {
  if (unusedMs < UNUSED_AFTER_MS) return pauseMs;
  return Math.max(pauseMs, Math.min(2 * unusedMs, MAX_PAUSE_MS));
}
