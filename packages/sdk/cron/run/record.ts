import { sleep } from "../../core/clock.ts";
import { hasCode } from "../../core/errors.ts";
import type { Clock, Lease, RunOptions } from "../../core/index.ts";
import type { FinishAsk, FinishReply } from "../commands.ts";
import type { Context } from "../context.ts";
import type { Plan } from "./plan.ts";

/** How an attempt ended. */
export type EndRecord = Pick<FinishAsk, "state" | "result" | "resultTypes" | "remembered" | "error"> &
  Partial<Pick<FinishAsk, "keepForMs">>;

/** Sends one request that records the end of an attempt. */
export type Finish = (record: EndRecord, options: RunOptions) => Promise<FinishReply["state"]>;

export const NO_RESULT: Omit<EndRecord, "state"> = { result: null, remembered: true, error: null };
export const WITHDRAWN: EndRecord = { ...NO_RESULT, state: "withdrawn" };

/** Returns the `finish` command for one attempt. */
export function finishCommand(
  { commands, host }: Context,
  { ask }: Plan,
  fence: number,
  round: number,
): Finish {
  const { task, keepForMs, lockAtMostForMs, metadata } = ask;
  const common = { task, fence, round, keepForMs, lockAtMostForMs, host, metadata };
  return async (record, options) => (await commands.finish({ ...common, ...record }, options)).state;
}

const FIRST_PAUSE_MS = 250;
const MAX_PAUSE_MS = 5000;

export interface RecordedEnd {
  /** `undefined` without an answer. */
  readonly state: FinishReply["state"] | undefined;
  /** Whether the store refused the size of the result, so that the end was sent without it. */
  readonly wasTooLarge: boolean;
}

/** Retries for one TTL while the lease is held, and once more after that. */
export async function recordEnd(
  clock: Clock,
  ttlMs: number,
  lease: Lease,
  finish: Finish,
  record: EndRecord,
): Promise<RecordedEnd> {
  const until = clock.now() + ttlMs;
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
    const isLast = lease.signal.aborted || clock.now() >= until;
    try {
      return { state: await finish(record, {}), wasTooLarge: false };
    } catch (error) {
      if (record.result !== null && hasCode(error, "refused") && error.reason === "too-large") {
        const { resultTypes: _, ...rest } = record;
        const { state } = await recordEnd(clock, ttlMs, lease, finish, {
          ...rest,
          result: null,
          remembered: false,
        });
        return { state, wasTooLarge: true };
      }
      if (isLast || hasCode(error, "unauthorized")) return { state: undefined, wasTooLarge: false };
    }
    await sleep(clock, pauseMs);
  }
}

const MAX_WITHDRAWAL_TRIES = 5;

/** Cancels, in the background, an attempt that the store may have started although the function never ran. */
export function withdraw(
  { clock, background }: Context,
  send: (options: RunOptions) => Promise<unknown>,
): void {
  async function keepTrying(): Promise<unknown> {
    for (let tries = 1; ; tries++) {
      try {
        return await send({ background: true });
      } catch (error) {
        if (tries === MAX_WITHDRAWAL_TRIES) throw error;
      }
      await sleep(clock, 1000 * 2 ** tries, undefined, true);
    }
  }
  background(keepTrying());
}
