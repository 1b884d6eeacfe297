import { atMost, type Clock, elapsedMs, type Instant, systemClock } from "../clock.ts";
import { isWorkerd } from "../request-scope.ts";

// Time in which the process could not run is not the database's failure, and does not count against a deadline. Leases
// are another matter: they expire by the clock.

/** Timers are never exact. One that is later than this was held up by a blocked thread or a frozen process. */
const LATE_MS = 100;

/** By the start of a call, the time that does not count. The requests of one call share their deadline. */
const uncounted = new WeakMap<Instant, number>();

/** The time since `started` that counts against the deadline. */
export function runningMs(clock: Clock, started: Instant): number {
  return elapsedMs(clock, started) - (uncounted.get(started) ?? 0);
}

/** Call this after a try or a pause that should have ended at `dueMs`. If it was held up, it counts only until then. */
export function forgiveDelay(clock: Clock, started: Instant, dueMs: number): void {
  if (runningMs(clock, started) - dueMs > LATE_MS) uncounted.set(started, elapsedMs(clock, started) - dueMs);
}

/** How long to wait for the end of an aborted request, which a `fetch` may never report. */
const ABORT_WAIT_MS = 50;

/**
 * Whether a request timed out because the clock was behind. The clock of a deployed Worker stands still while code
 * computes, and timers count from that stale time: after 20 seconds of computing, a limit of 5 is over as soon as it is
 * set. The timer does not seem late, since the clock shows the time for which it was set. But the end of the aborted
 * request is I/O, which moves the clock ahead, as far as the next timer.
 */
export async function wasClockBehind(
  clock: Clock,
  aborted: Promise<unknown>,
  background: boolean | undefined,
): Promise<boolean> {
  const before = clock.now();
  // Not on `clock`, whose timers are in doubt.
  const hasEnded = await atMost(
    systemClock,
    ABORT_WAIT_MS,
    Promise.allSettled([aborted]),
    undefined,
    background,
  );
  return hasEnded !== undefined && clock.now() - before > ABORT_WAIT_MS / 2;
}

/** A Worker has a single time for `performance.now()` and `Date.now()`. */
export function isWorkerClock(clock: Clock): boolean {
  return isWorkerd() || clock.now() === clock.wall();
}
