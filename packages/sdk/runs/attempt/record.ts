import { atMost, sleep } from "../../core/clock.ts";
import { hasCode, UnacknowledgedError } from "../../core/errors.ts";
import type { Clock, Lease, RunOptions } from "../../core/index.ts";
import { leaveAfter } from "../../core/lease/held-lease.ts";
import { trueLoss } from "../../core/lease/true-loss.ts";
import { FINISHED_WAIT_MS, keepTrying } from "../../core/store/retry.ts";
import type { FinishAsk, FinishReply } from "../commands/task-commands.ts";
import type { TaskContext } from "../context.ts";
import type { Plan } from "./plan.ts";

/** How an attempt ended. */
export type EndRecord = Pick<FinishAsk, "state" | "result" | "resultTypes" | "remembered" | "error"> &
  Partial<Pick<FinishAsk, "keepForMs">>;

/**
 * Sends one request that records the end of an attempt.
 *
 * @param beforeRelease - A request that also releases the lease may pass its answer to this, before the event `released`.
 */
export type Finish = (
  record: EndRecord,
  options: RunOptions,
  beforeRelease?: (state: FinishReply["state"]) => void,
) => Promise<FinishReply["state"]>;

const NO_RESULT: Omit<EndRecord, "state"> = { result: null, remembered: true, error: null };
export const WITHDRAWN: EndRecord = { ...NO_RESULT, state: "withdrawn" };

/** What a `FinishAsk` has besides the `EndRecord`. */
export function describeAttempt({ host }: TaskContext, { ask }: Plan, fence: number, round: number) {
  const { task, keepForMs, lockAtMostForMs, metadata } = ask;
  return { task, fence, round, keepForMs, lockAtMostForMs, host, metadata };
}

/** Returns the `finish` command for one attempt. */
export function finishCommand(context: TaskContext, plan: Plan, fence: number, round: number): Finish {
  const attempt = describeAttempt(context, plan, fence, round);
  return async (record, options) => (await context.commands.finish({ ...attempt, ...record }, options)).state;
}

export interface RecordedEnd {
  /** `undefined` without an answer. */
  readonly state: FinishReply["state"] | undefined;
  /** Whether the store refused the size of the result, so that the end was sent without it. */
  readonly wasTooLarge: boolean;
}

const UNANSWERED: RecordedEnd = { state: undefined, wasTooLarge: false };

/**
 * Records how an attempt ended. If the store does not answer soon, the caller gets its result, and the request is
 * repeated in the background for one TTL. The lease is kept meanwhile, so that no other call runs the function again.
 */
export async function recordEnd(
  { clock, background }: TaskContext,
  ttlMs: number,
  lease: Lease,
  finish: Finish,
  record: EndRecord,
): Promise<RecordedEnd> {
  const recording = sendEnd(clock, trueLoss(lease).aborted ? 0 : ttlMs, finish, record);
  const recorded = await atMost(clock, FINISHED_WAIT_MS, recording, undefined);
  if (recorded) return recorded;
  background(recording);
  leaveAfter(lease, recording);
  return UNANSWERED;
}

/** Never rejects. Its timers keep a Node process alive, since a run that is not recorded would run again. */
async function sendEnd(clock: Clock, forMs: number, finish: Finish, record: EndRecord): Promise<RecordedEnd> {
  try {
    return {
      state: await keepTrying(clock, forMs, (options) => finish(record, options)),
      wasTooLarge: false,
    };
  } catch (error) {
    if (record.result === null || !hasCode(error, "refused") || error.reason !== "too-large")
      return UNANSWERED;
    const { resultTypes: _, ...rest } = record;
    const { state } = await sendEnd(clock, forMs, finish, { ...rest, result: null, remembered: false });
    return { state, wasTooLarge: true };
  }
}

/** An attempt that never ran has no lease of its own to go by, so this is the default length of one. */
const WITHDRAW_FOR_MS = 30_000;

/** Cancels, in the background, an attempt that the store may have started although the function never ran. */
export function withdraw(
  { clock, background }: TaskContext,
  send: (options: RunOptions) => Promise<unknown>,
): void {
  const sendWithinQuota = (options: RunOptions) =>
    send(options).catch((error: unknown) => {
      if (!isPlanUsedUp(error)) throw error;
    });
  background(keepTrying(clock, WITHDRAW_FOR_MS, sendWithinQuota, { background: true }));
}

const FIRST_PAUSE_MS = 1000;

/**
 * Like `withdraw`, for a job with few requests: a Worker has 50 for all that it does, and each delivery meets an outage
 * anew. The pauses double until the lease would have expired. Returns whether the store has answered.
 */
export async function withdrawSparingly(
  clock: Clock,
  ttlMs: number,
  send: (options: RunOptions) => Promise<unknown>,
): Promise<boolean> {
  const until = clock.now() + Math.max(ttlMs, WITHDRAW_FOR_MS);
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs *= 2) {
    try {
      await send({ background: true, patienceMs: 0, retryWhile: () => false });
      return true;
    } catch {
      if (clock.now() >= until) return false;
    }
    await sleep(clock, Math.min(pauseMs, until - clock.now()), undefined, true);
  }
}

/** That lasts for the rest of the day or month. A full database, which may stop a script halfway, can pass sooner. */
function isPlanUsedUp(error: unknown): boolean {
  return hasCode(error, "refused") && error.reason === "quota" && !(error instanceof UnacknowledgedError);
}
