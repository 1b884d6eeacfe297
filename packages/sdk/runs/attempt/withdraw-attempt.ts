import { raceTimeout, sleep } from "../../core/clock.ts";
import { hasCode, UnacknowledgedError } from "../../core/errors.ts";
import type { Clock, RunOptions } from "../../core/index.ts";
import { retryTemporaryErrors } from "../../core/store/retry.ts";
import type { TaskContext } from "../client-context.ts";
import type { OutcomeRecord, SendFinish } from "./record-outcome.ts";

// An attempt is withdrawn if the store may have started it but its function never ran. Otherwise, the attempt would
// count, and the next call would mistake it for a crash.

type SendWithdrawal = (options: RunOptions) => Promise<unknown>;

export const WITHDRAWN_OUTCOME: OutcomeRecord = {
  state: "withdrawn",
  result: null,
  remembered: true,
  error: null,
};

/** A withdrawal is still useful after a short lease has expired, so it's retried for at least this long. */
const MIN_RETRY_WINDOW_MS = 30_000;
const FIRST_RETRY_DELAY_MS = 1000;
/** How long a separate withdrawal can delay the lock's release, and therefore the caller's error. */
const MAX_RELEASE_DELAY_MS = 500;

/** Withdraws an attempt under a lease, and waits briefly so that the lease's release doesn't arrive first. */
export async function withdrawBeforeRelease(
  { clock, background }: TaskContext,
  sendFinish: SendFinish,
): Promise<void> {
  const withdrawal = withdrawAttempt(clock, 0, (options) => sendFinish(WITHDRAWN_OUTCOME, options));
  background(withdrawal);
  await raceTimeout(clock, MAX_RELEASE_DELAY_MS, withdrawal, undefined).catch(() => {});
}

/**
 * Resolves to the store's reply, or to `undefined` if its quota is exhausted.
 *
 * @param ttlMs - The TTL of the lease that the withdrawal releases, or 0 for none. It's retried for at least this long.
 */
export function withdrawAttempt(
  clock: Clock,
  ttlMs: number,
  sendWithdrawal: SendWithdrawal,
): Promise<unknown> {
  const sendIgnoringQuotaError: SendWithdrawal = (options) =>
    sendWithdrawal(options).catch((error: unknown) => {
      if (!isQuotaExceeded(error)) throw error;
    });
  const retryWindowMs = Math.max(ttlMs, MIN_RETRY_WINDOW_MS);
  return retryTemporaryErrors(clock, retryWindowMs, sendIgnoringQuotaError, { background: true });
}

/**
 * Like `withdrawAttempt`, but sends fewer requests, for jobs with a small request budget. A Worker gets 50 requests
 * total, and during an outage every delivery spends some of them here. The delay between tries doubles until the lease
 * would have expired.
 */
export async function withdrawWithBackoff(
  clock: Clock,
  ttlMs: number,
  sendWithdrawal: SendWithdrawal,
): Promise<unknown> {
  const retryDeadline = clock.now() + Math.max(ttlMs, MIN_RETRY_WINDOW_MS);
  for (let delayMs = FIRST_RETRY_DELAY_MS; ; delayMs *= 2) {
    try {
      return await sendWithdrawal({ background: true, patienceMs: 0, retryWhile: () => false });
    } catch (error) {
      if (clock.now() >= retryDeadline) throw error;
    }
    await sleep(clock, Math.min(delayMs, retryDeadline - clock.now()), undefined, true);
  }
}

/**
 * Whether the daily or monthly quota is exhausted. Returns false for a full database, because that error may stop a
 * script partway and can clear up sooner than a quota resets.
 */
function isQuotaExceeded(error: unknown): boolean {
  return hasCode(error, "refused") && error.reason === "quota" && !(error instanceof UnacknowledgedError);
}
