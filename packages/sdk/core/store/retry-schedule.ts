import type { RunOptions } from "./store.ts";

// Computes when a request's attempts are sent and how long each can take. Times are relative to the request's start.
//
//   |--try--| pause |----try----|  pause  |------try------|--last try--|
//   0                                                              deadline
//
// Timeouts and delays double, but never cut into the time reserved for the final attempt.

/** Time reserved for the final attempt: one slow round trip. */
export const LAST_TRY_RESERVED_MS = 500;

/** Minimum delay once the policy's retries are exhausted. Shorter delays would flood the server during a long wait. */
const MIN_RETRY_DELAY_MS = 50;

export interface BackoffRange {
  readonly minDelayMs: number;
  readonly maxDelayMs: number;
}

/** A request's timing, derived from store and caller options in `retry-options.ts`. */
export interface RetrySchedule extends BackoffRange {
  readonly deadlineMs: number;
  /** Time reserved before the deadline for a final attempt, or 0. */
  readonly lastTryMs: number;
  readonly firstTryMs: number;
  readonly maxTryMs: number;
  /** Number of retries that the request gets even if its caller isn't willing to wait. */
  readonly retries: number;
  readonly patienceMs?: number | undefined;
  readonly spread?: RunOptions["spread"];
}

/** Reserves time for a final attempt without extending the deadline. */
export function reserveLastTry(schedule: RetrySchedule): RetrySchedule {
  const hasTimeForLastTry = schedule.retries > 0 && schedule.deadlineMs >= 2 * LAST_TRY_RESERVED_MS;
  return hasTimeForLastTry ? { ...schedule, lastTryMs: LAST_TRY_RESERVED_MS } : schedule;
}

/** Timeout for an attempt sent at `sentAtMs`. It grows with each attempt to accommodate slow servers. */
export function attemptTimeoutMs(
  schedule: RetrySchedule,
  attemptNumber: number,
  sendOffsetMs: number,
): number {
  const { deadlineMs, lastTryMs, firstTryMs, maxTryMs, patienceMs = deadlineMs } = schedule;
  const lastTryOffsetMs = deadlineMs - lastTryMs;
  // An attempt sent after the caller's wait may not be retried, so it uses the reserved time instead of being cut short.
  const isLastTry = sendOffsetMs >= lastTryOffsetMs - (sendOffsetMs >= patienceMs ? lastTryMs : 0);
  const attemptEndOffsetMs = isLastTry ? deadlineMs : lastTryOffsetMs;
  return Math.min(firstTryMs * 2 ** (attemptNumber - 1), maxTryMs, attemptEndOffsetMs - sendOffsetMs);
}

export interface FailedTry {
  /** Starts at 1. */
  readonly attempt: number;
  readonly sentAtMs: number;
  readonly failedAtMs: number;
  /** The caller waits until this time for this kind of failure to clear. */
  readonly callerWaitLimitMs: number;
  /** The delay requested by the server, or 0. */
  readonly retryAfterMs: number;
}

/** Delay before the next attempt, or `undefined` to stop retrying. `jitterFraction` is between 0 and 1. */
export function retryDelayMs(
  schedule: RetrySchedule,
  failedTry: FailedTry,
  jitterFraction: number,
): number | undefined {
  const { attempt, sentAtMs, failedAtMs, callerWaitLimitMs, retryAfterMs } = failedTry;
  const hasRetriesLeft = attempt <= schedule.retries;
  const isCallerWaiting = (retryAfterMs > 0 ? failedAtMs + retryAfterMs : sentAtMs) < callerWaitLimitMs;
  if (!hasRetriesLeft && !isCallerWaiting) return undefined;

  const defaultDelayMs = Math.max(
    jitteredDelayMs(attempt, schedule, jitterFraction),
    hasRetriesLeft ? 0 : MIN_RETRY_DELAY_MS,
    isCallerWaiting ? geometricRetryDelayMs(schedule, failedTry) : 0,
  );
  const lastTryOffsetMs = Math.min(callerWaitLimitMs, schedule.deadlineMs - schedule.lastTryMs);
  const delayCapMs = sentAtMs < lastTryOffsetMs ? lastTryOffsetMs - failedAtMs : defaultDelayMs;
  const delayMs = Math.max(Math.min(defaultDelayMs, delayCapMs), retryAfterMs);
  return failedAtMs + delayMs < schedule.deadlineMs && delayMs <= maxAllowedDelayMs(schedule)
    ? delayMs
    : undefined;
}

/** Retry delays grow geometrically over `spread.overMs`, so a brief fault still causes only a brief delay. */
function geometricRetryDelayMs(
  { spread }: RetrySchedule,
  { attempt, sentAtMs, failedAtMs }: FailedTry,
): number {
  if (!spread || attempt >= spread.tries) return 0;
  const lastSendOffsetMs = Math.max(sentAtMs, 1);
  const growthFactor = (spread.overMs / lastSendOffsetMs) ** (1 / (spread.tries - attempt));
  // Without the cap, a floating-point error could round the last try up to 1 ms past the end.
  return Math.ceil(Math.min(lastSendOffsetMs * growthFactor, spread.overMs) - failedAtMs);
}

/** The longest acceptable retry delay. It's finite even without a deadline, because a server could request months. */
function maxAllowedDelayMs({ deadlineMs, maxTryMs, maxDelayMs }: RetrySchedule): number {
  return Number.isFinite(deadlineMs) ? deadlineMs : Math.max(maxTryMs, maxDelayMs);
}

export function exponentialDelayMs(failureCount: number, { minDelayMs, maxDelayMs }: BackoffRange): number {
  return Math.min(minDelayMs * 2 ** Math.min(failureCount - 1, 31), maxDelayMs);
}

/** "Equal jitter" (AWS Architecture Blog, 2015) prevents clients from retrying in lockstep. */
export function jitteredDelayMs(failureCount: number, backoff: BackoffRange, jitterFraction: number): number {
  return exponentialDelayMs(failureCount, backoff) * (0.5 + jitterFraction / 2);
}
