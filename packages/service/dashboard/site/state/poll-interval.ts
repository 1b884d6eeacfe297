/** A tab is idle after this long without input. */
export const IDLE_AFTER_MS = 120_000;
const MAX_POLL_DELAY_MS = 600_000;

/** Returns the polling delay. The delay grows while the tab is idle, because each request is billed. */
export function getPollDelay(baseDelayMs: number, idleDurationMs: number): number {
  if (idleDurationMs < IDLE_AFTER_MS) return baseDelayMs;
  return Math.max(baseDelayMs, Math.min(2 * idleDurationMs, MAX_POLL_DELAY_MS));
}
