import type { RunOptions } from "@holdfast/sdk";

/** Maximum holders inspected per lock. A holder missing from the results may still have its lease. */
export const MAX_HOLDERS = 1000;

/** Maximum duration of one store request, since the caller won't wait longer. */
export const MAX_REQUEST_TIMEOUT_MS = 10_000;
/** Minimum timeout, even for shorter leases and waits, so a slow reply isn't treated as a failure. */
export const MIN_REQUEST_TIMEOUT_MS = 3000;
export const ROUND_TRIP_MS = 1000;
/** Maximum time to keep retrying a cancellation. */
export const CANCEL_RETRY_WINDOW_MS = 300_000;
/** The total timeout is split across this many tries. Each try still gets at least `ROUND_TRIP_MS`. */
const TRIES_PER_REQUEST = 3;

export function timeLimits(durationMs: number = MAX_REQUEST_TIMEOUT_MS): RunOptions {
  const budgetMs = Math.min(Math.max(durationMs, MIN_REQUEST_TIMEOUT_MS), MAX_REQUEST_TIMEOUT_MS);
  return { budgetMs, attemptMs: Math.max(budgetMs / TRIES_PER_REQUEST, ROUND_TRIP_MS) };
}
