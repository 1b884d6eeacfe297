import { MAX_TIMER_MS, requestTimeoutMs } from "../clock.ts";
import { checkKnown, checkMs, checkWhole } from "../validate-arguments.ts";
import { LAST_TRY_RESERVED_MS, type RetrySchedule } from "./retry-schedule.ts";
import type { RunOptions } from "./store.ts";

/** Minimum total time for a request's attempts. Even a call that doesn't wait needs time to get a response. */
const MIN_RETRY_WINDOW_MS = 5000;

/** How a store retries after a missing response, HTTP 429 or 5xx, or a temporary rejection. */
export interface RetryPolicy {
  /**
   * Number of retries when the caller has no time left to wait, as with `tryAcquire` or `inspect`. Other requests are
   * retried until the caller's wait or lease ends. 0 disables all of the store's retries. Range: 0 to 1,000.
   * Default: 3.
   */
  readonly retries?: number;
  /** Initial retry delay in milliseconds, doubled on each retry. Default: 50. */
  readonly minDelayMs?: number;
  /** Maximum retry delay in milliseconds. Default: 1,000. */
  readonly maxDelayMs?: number;
}

export const DEFAULT_RETRY_POLICY: Required<RetryPolicy> = { retries: 3, minDelayMs: 50, maxDelayMs: 1000 };

/**
 * Validates a retry policy and applies its defaults.
 *
 * @throws HoldfastError `invalid-argument` for an invalid policy.
 */
export function parseRetryPolicy(policy: RetryPolicy = {}): Required<RetryPolicy> {
  const {
    retries = DEFAULT_RETRY_POLICY.retries,
    minDelayMs = DEFAULT_RETRY_POLICY.minDelayMs,
    maxDelayMs = DEFAULT_RETRY_POLICY.maxDelayMs,
  } = checkKnown(policy, ["retries", "minDelayMs", "maxDelayMs"], "retry option");
  return {
    retries: checkWhole("retry.retries", retries, 0, 1000),
    minDelayMs: checkMs("retry.minDelayMs", minDelayMs, 0, MAX_TIMER_MS),
    maxDelayMs: checkMs("retry.maxDelayMs", maxDelayMs, 0, MAX_TIMER_MS),
  };
}

/**
 * A request's deadline is the end of the caller's wait or the time allowed for a response, whichever is later. A
 * waiting caller gets one final attempt after that. `budgetMs` (such as the remaining lease time) is never exceeded.
 */
export function createRetrySchedule(
  policy: Required<RetryPolicy>,
  timeoutMs: number,
  options: RunOptions,
): RetrySchedule {
  const { budgetMs = Number.POSITIVE_INFINITY, patienceMs, attemptMs: firstTryMs = timeoutMs } = options;
  const canRetry = policy.retries > 0;
  const retryWindowMs = Math.max(patienceMs ?? Number.POSITIVE_INFINITY, MIN_RETRY_WINDOW_MS, timeoutMs);
  const shouldReserveLastTry = canRetry && (patienceMs ?? 0) > 0 && budgetMs >= 2 * LAST_TRY_RESERVED_MS;
  const lastTryMs = shouldReserveLastTry ? LAST_TRY_RESERVED_MS : 0;
  return {
    retries: policy.retries,
    minDelayMs: policy.minDelayMs,
    maxDelayMs: policy.maxDelayMs,
    deadlineMs: Math.min(retryWindowMs + lastTryMs, budgetMs),
    lastTryMs,
    // Leave time to retry a lost request.
    firstTryMs: canRetry ? Math.min(firstTryMs, requestTimeoutMs(retryWindowMs)) : firstTryMs,
    maxTryMs: timeoutMs,
    patienceMs,
    spread: options.spread,
  };
}

/** How long to keep retrying this failure, even beyond the policy's retry count. */
export function callerWaitLimitMs(
  { retries, maxTryMs, spread }: RetrySchedule,
  { patienceMs }: RunOptions,
  failure: { readonly retry: string; readonly otherwise?: unknown },
): number {
  if (retries === 0) return 0;
  const retrySpreadWindowMs = spread?.overMs ?? 0;
  // A server reporting a failover will be back soon, so retry even if the call has no wait time.
  if (failure.retry === "busy") return Math.max(patienceMs ?? maxTryMs, retrySpreadWindowMs);
  // If `otherwise` is set, the server replied with an error. "busy" was handled above, so this is a script error rather
  // than an outage, and waiting won't fix it.
  return failure.otherwise ? 0 : Math.max(patienceMs ?? 0, retrySpreadWindowMs);
}
