/**
 * Whether `at` was less than `maxAgeMs` ago. A future time doesn't count, so setting the clock back expires a cache
 * instead of prolonging it. A monotonic clock wouldn't help, because a Worker has none.
 */
export function isRecent(at: number | undefined, maxAgeMs: number): boolean {
  const ageMs = Date.now() - (at ?? Number.NEGATIVE_INFINITY);
  return ageMs >= 0 && ageMs < maxAgeMs;
}
