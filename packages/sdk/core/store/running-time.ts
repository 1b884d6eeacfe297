import { type Clock, elapsedMs, type Instant, raceTimeout, systemClock } from "../clock.ts";
import { isWorkerd } from "../request-scope.ts";

// Time when the process couldn't run isn't the database's fault, so it doesn't count against deadlines. Leases still
// expire in real time.

/** A timer that fires more than this late indicates a blocked thread or frozen process. */
const LATE_MS = 100;

/** Excluded time, keyed by call start because a call's requests share one deadline. */
const uncounted = new WeakMap<Instant, number>();

/** The time since `started` that counts against the deadline. */
export function runningMs(clock: Clock, started: Instant): number {
  return elapsedMs(clock, started) - (uncounted.get(started) ?? 0);
}

/** Call after an attempt or delay that was due to end at `dueMs`. If it was stalled, the overrun isn't counted. */
export function excludeStall(clock: Clock, started: Instant, dueMs: number): void {
  if (runningMs(clock, started) - dueMs > LATE_MS) uncounted.set(started, elapsedMs(clock, started) - dueMs);
}

/** How long to wait for an aborted request to settle, since `fetch` may never do so. */
const ABORT_WAIT_MS = 50;

/**
 * Whether a request timed out because the clock was behind.
 *
 * A deployed Worker's clock is frozen during computation, and timers start from that stale time. After 20 seconds of
 * computation, a 5-second timeout fires immediately. The timer doesn't look late, because the clock shows its scheduled
 * time. However, the aborted request settling is I/O, which advances the clock as far as the next timer.
 */
export async function wasClockBehind(
  clock: Clock,
  aborted: Promise<unknown>,
  background: boolean | undefined,
): Promise<boolean> {
  const before = clock.now();
  // Avoid `clock`, whose timers may be unreliable.
  const hasEnded = await raceTimeout(
    systemClock,
    ABORT_WAIT_MS,
    Promise.allSettled([aborted]),
    undefined,
    background,
  );
  return hasEnded !== undefined && clock.now() - before > ABORT_WAIT_MS / 2;
}

/** In a Worker, `performance.now()` equals `Date.now()`. */
export function isWorkerClock(clock: Clock): boolean {
  return isWorkerd() || clock.now() === clock.wall();
}
