import { type Clock, elapsedMs, type Instant, raceTimeout, systemClock } from "../clock.ts";
import { isWorkerd } from "../request-scope.ts";

// Time when the process couldn't run isn't the database's fault, so it doesn't count against deadlines. Leases still
// expire in real time.

/** A timer that fires more than this late indicates a blocked thread or frozen process. */
const STALL_THRESHOLD_MS = 100;

/**
 * Time that doesn't count against each call's deadline. The key is the call's start time, because all of a call's
 * requests share one deadline.
 */
const stalledMsByCall = new WeakMap<Instant, number>();

export function elapsedMsExcludingStalls(clock: Clock, startedAt: Instant): number {
  return elapsedMs(clock, startedAt) - (stalledMsByCall.get(startedAt) ?? 0);
}

/**
 * Call after an attempt or delay that was due to end at `expectedElapsedMs`. If it ended more than `STALL_THRESHOLD_MS`
 * late, the process was stalled, so the extra time doesn't count against the deadline.
 */
export function excludeProcessStall(clock: Clock, startedAt: Instant, expectedElapsedMs: number): void {
  if (elapsedMsExcludingStalls(clock, startedAt) - expectedElapsedMs > STALL_THRESHOLD_MS)
    stalledMsByCall.set(startedAt, elapsedMs(clock, startedAt) - expectedElapsedMs);
}

/** How long to wait for an aborted request to settle, since `fetch` may never do so. */
const ABORT_WAIT_MS = 50;

/**
 * Whether a request timed out because the clock was behind.
 *
 * A deployed Worker's clock is frozen during computation, and timers start from that stale time. After 20 seconds of
 * computation, a 5-second timeout fires immediately. The timer doesn't look late, because the clock then shows the
 * timer's due time.
 *
 * To detect this, wait for the aborted request to settle. The wait counts as I/O, which makes a stale clock jump
 * forward, up to the time when the next timer is due.
 */
export async function wasClockBehind(
  clock: Clock,
  abortedRequest: Promise<unknown>,
  background: boolean | undefined,
): Promise<boolean> {
  const waitStartedAt = clock.now();
  // Avoid `clock`, whose timers may be unreliable.
  const settledResults = await raceTimeout(
    systemClock,
    ABORT_WAIT_MS,
    Promise.allSettled([abortedRequest]),
    undefined,
    background,
  );
  return settledResults !== undefined && clock.now() - waitStartedAt > ABORT_WAIT_MS / 2;
}

/** Whether this looks like a Worker's clock, where `performance.now()` equals `Date.now()`. */
export function isWorkerClock(clock: Clock): boolean {
  return isWorkerd() || clock.now() === clock.wall();
}
