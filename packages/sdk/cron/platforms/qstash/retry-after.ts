import { DAY_MS, MINUTE_MS } from "../../../runs/limits-and-validation.ts";
import type { Outcome } from "../../job/delivery-outcome.ts";

/**
 * Gives delays of 1, 5, and 25 minutes. Together, they outlast a run that holds the lock for 30 minutes.
 */
const BACKOFF_FACTOR = 5;

/**
 * Shortens the delay for a message that found its job busy. The outcome's delay assumes that every run ahead of it
 * takes `expectedRunMs`, which few do. QStash retries only a few times, though, so the delay grows with each retry.
 */
export function withRetryDelay(
  outcome: Outcome<unknown>,
  headers: Headers,
  expectedRunMs: number,
): Outcome<unknown> {
  // The delay for `too-soon` is a known time, so an earlier retry would be wasted.
  if (outcome.outcome !== "skipped" || (outcome.why !== "running" && outcome.why !== "overlap"))
    return outcome;
  const { retryAfterMs: worstCaseDelayMs = expectedRunMs } = outcome;
  const retryCount = Math.max(Number(headers.get("upstash-retried")) || 0, 0);
  // Scale the delay by the number of runs ahead of this message, so that messages rejected together don't all retry
  // together.
  const runsAhead = Math.max(Math.round(worstCaseDelayMs / expectedRunMs), 1);
  const delayMs = runsAhead * MINUTE_MS * BACKOFF_FACTOR ** retryCount;
  // QStash delays a retry by a day at most.
  return { ...outcome, retryAfterMs: Math.min(delayMs, worstCaseDelayMs, DAY_MS - MINUTE_MS) };
}
