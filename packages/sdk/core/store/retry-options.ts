import { checkKnown, checkMs, checkWhole } from "../check.ts";
import { attemptMs, MAX_TIMER_MS } from "../clock.ts";
import { LAST_TRY_MS, type Schedule } from "./schedule.ts";
import type { RunOptions } from "./store.ts";

// The public options of stores and of runs, and their translation into the schedule of a request.

/** The time for all tries of a caller whose wait is shorter, since even a call that does not wait needs an answer. */
const ANSWER_MS = 5000;

/** How a store repeats a request that got no answer, HTTP 429 or 5xx, or a temporary refusal. */
export interface RetryPolicy {
  /**
   * How often a request is repeated if its caller has no time left to wait, as with `tryAcquire` or `inspect`. Other
   * requests are repeated until their caller's wait or their lease is over. With 0, the store repeats no request. From 0
   * to 1,000; the default is 3.
   */
  readonly retries?: number;
  /** The first pause, in milliseconds. Each further pause is twice as long. The default is 50. */
  readonly minDelayMs?: number;
  /** The longest pause, in milliseconds. The default is 1,000. */
  readonly maxDelayMs?: number;
}

export const DEFAULT_POLICY: Required<RetryPolicy> = { retries: 3, minDelayMs: 50, maxDelayMs: 1000 };

/**
 * Checks a retry policy, and fills in its defaults.
 *
 * @throws HoldfastError `invalid-argument` for a policy that cannot work.
 */
export function parseRetryPolicy(policy: RetryPolicy = {}): Required<RetryPolicy> {
  const {
    retries = DEFAULT_POLICY.retries,
    minDelayMs = DEFAULT_POLICY.minDelayMs,
    maxDelayMs = DEFAULT_POLICY.maxDelayMs,
  } = checkKnown(policy, ["retries", "minDelayMs", "maxDelayMs"], "retry option");
  return {
    retries: checkWhole("retry.retries", retries, 0, 1000),
    minDelayMs: checkMs("retry.minDelayMs", minDelayMs, 0, MAX_TIMER_MS),
    maxDelayMs: checkMs("retry.maxDelayMs", maxDelayMs, 0, MAX_TIMER_MS),
  };
}

/**
 * The deadline of a request is the end of its caller's wait, or the time for an answer if that is later. A caller that
 * waits gets one last try after that. `budgetMs`, such as the rest of a lease, is never exceeded.
 */
export function scheduleOf(policy: Required<RetryPolicy>, timeoutMs: number, options: RunOptions): Schedule {
  const { budgetMs = Number.POSITIVE_INFINITY, patienceMs, attemptMs: firstTryMs = timeoutMs } = options;
  const isRepeated = policy.retries > 0;
  const callerMs = Math.max(patienceMs ?? Number.POSITIVE_INFINITY, ANSWER_MS, timeoutMs);
  const hasLastTry = isRepeated && (patienceMs ?? 0) > 0 && budgetMs >= 2 * LAST_TRY_MS;
  const lastTryMs = hasLastTry ? LAST_TRY_MS : 0;
  return {
    retries: policy.retries,
    minDelayMs: policy.minDelayMs,
    maxDelayMs: policy.maxDelayMs,
    deadlineMs: Math.min(callerMs + lastTryMs, budgetMs),
    lastTryMs,
    // Leave time to repeat a request that was lost.
    firstTryMs: isRepeated ? Math.min(firstTryMs, attemptMs(callerMs)) : firstTryMs,
    maxTryMs: timeoutMs,
    spread: options.spread,
  };
}

/** Until when a failure is worth trying again, beyond the retries of the policy. */
export function waitsUntilMs(
  { retries, maxTryMs, spread }: Schedule,
  { patienceMs }: RunOptions,
  failure: { readonly retry: string; readonly otherwise?: unknown },
): number {
  if (retries === 0) return 0;
  const spreadMs = spread?.overMs ?? 0;
  // A server that says it is failing over will be back soon, so a call without a wait of its own waits for that.
  if (failure.retry === "busy") return Math.max(patienceMs ?? maxTryMs, spreadMs);
  // An error of the script itself is no outage, and waiting does not mend it.
  return failure.otherwise ? 0 : Math.max(patienceMs ?? 0, spreadMs);
}
