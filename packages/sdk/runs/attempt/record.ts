import { raceTimeout, sleep } from "../../core/clock.ts";
import { hasCode, UnacknowledgedError } from "../../core/errors.ts";
import type { Clock, Lease, RunOptions } from "../../core/index.ts";
import { actualLossSignal } from "../../core/lease/actual-loss.ts";
import { deferRelease } from "../../core/lease/held-lease.ts";
import { POST_CALLBACK_WAIT_MS, retryTemporaryErrors } from "../../core/store/retry.ts";
import type { FinishAsk, FinishReply } from "../commands/task-commands.ts";
import type { TaskContext } from "../context.ts";
import type { Plan } from "./plan.ts";

export type EndRecord = Pick<FinishAsk, "state" | "result" | "resultTypes" | "remembered" | "error"> &
  Partial<Pick<FinishAsk, "keepForMs">>;

/**
 * Sends one request that records an attempt's outcome.
 *
 * @param beforeRelease - If the request also releases the lease, this may be called with the store's reply before the
 * `released` event is emitted.
 */
export type Finish = (
  record: EndRecord,
  options: RunOptions,
  beforeRelease?: (state: FinishReply["state"]) => void,
) => Promise<FinishReply["state"]>;

const NO_RESULT: Omit<EndRecord, "state"> = { result: null, remembered: true, error: null };
export const WITHDRAWN: EndRecord = { ...NO_RESULT, state: "withdrawn" };

export function attemptFields({ host }: TaskContext, { params }: Plan, fence: number, round: number) {
  const { task, keepForMs, lockAtMostForMs, metadata } = params;
  return { task, fence, round, keepForMs, lockAtMostForMs, host, metadata };
}

export function finishCommand(context: TaskContext, plan: Plan, fence: number, round: number): Finish {
  const attempt = attemptFields(context, plan, fence, round);
  return async (record, options) => (await context.commands.finish({ ...attempt, ...record }, options)).state;
}

export interface RecordedEnd {
  /** `undefined` if the store didn't respond. */
  readonly state: FinishReply["state"] | undefined;
  /** Whether the store rejected the result as too large, so the outcome was resent without it. */
  readonly wasTooLarge: boolean;
}

const NO_REPLY: RecordedEnd = { state: undefined, wasTooLarge: false };

/**
 * Records an attempt's outcome. If the store doesn't respond promptly, the caller gets its result while the request is
 * retried in the background for one TTL. The lease is held meanwhile so no other call reruns the function.
 */
export async function recordEnd(
  { clock, background }: TaskContext,
  ttlMs: number,
  lease: Lease,
  finish: Finish,
  record: EndRecord,
): Promise<RecordedEnd> {
  const pendingRecord = sendEnd(clock, actualLossSignal(lease).aborted ? 0 : ttlMs, finish, record);
  const recorded = await raceTimeout(clock, POST_CALLBACK_WAIT_MS, pendingRecord, undefined);
  if (recorded) return recorded;
  background(pendingRecord);
  deferRelease(lease, pendingRecord);
  return NO_REPLY;
}

/** Never rejects. Its timers keep Node alive, because an unrecorded run would run again. */
async function sendEnd(
  clock: Clock,
  retryForMs: number,
  finish: Finish,
  record: EndRecord,
): Promise<RecordedEnd> {
  try {
    return {
      state: await retryTemporaryErrors(clock, retryForMs, (options) => finish(record, options)),
      wasTooLarge: false,
    };
  } catch (error) {
    if (record.result === null || !hasCode(error, "refused") || error.reason !== "too-large") return NO_REPLY;
    const { resultTypes: _, ...rest } = record;
    const { state } = await sendEnd(clock, retryForMs, finish, { ...rest, result: null, remembered: false });
    return { state, wasTooLarge: true };
  }
}

/** How long to retry a withdrawal. The attempt has no lease to take a TTL from, so this is the default TTL. */
const WITHDRAW_FOR_MS = 30_000;

/** Cancels an attempt in the background if the store may have started it but the function never ran. */
export function withdraw(
  { clock, background }: TaskContext,
  send: (options: RunOptions) => Promise<unknown>,
): void {
  const sendWithinQuota = (options: RunOptions) =>
    send(options).catch((error: unknown) => {
      if (!isQuotaExceeded(error)) throw error;
    });
  background(retryTemporaryErrors(clock, WITHDRAW_FOR_MS, sendWithinQuota, { background: true }));
}

const FIRST_DELAY_MS = 1000;

/**
 * Like `withdraw`, but sends fewer requests, for jobs with a small request budget. A Worker gets 50 requests total, and
 * during an outage every delivery spends some of them here. The delay between tries doubles until the lease would have
 * expired. Returns whether the store responded.
 */
export async function withdrawWithBackoff(
  clock: Clock,
  ttlMs: number,
  send: (options: RunOptions) => Promise<unknown>,
): Promise<boolean> {
  const until = clock.now() + Math.max(ttlMs, WITHDRAW_FOR_MS);
  for (let delayMs = FIRST_DELAY_MS; ; delayMs *= 2) {
    try {
      await send({ background: true, patienceMs: 0, retryWhile: () => false });
      return true;
    } catch {
      if (clock.now() >= until) return false;
    }
    await sleep(clock, Math.min(delayMs, until - clock.now()), undefined, true);
  }
}

/**
 * Whether the daily or monthly quota is exhausted. Returns false for a full database, because that error may stop a
 * script partway and can clear up sooner than a quota resets.
 */
function isQuotaExceeded(error: unknown): boolean {
  return hasCode(error, "refused") && error.reason === "quota" && !(error instanceof UnacknowledgedError);
}
