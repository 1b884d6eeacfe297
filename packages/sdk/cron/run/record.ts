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

/** Retries for one TTL while the lease is held, and once more after that. Returns `undefined` without an answer. */
export async function recordEnd(
  clock: Clock,
  ttlMs: number,
  lease: Lease,
  send: () => Promise<FinishReply["state"]>,
): Promise<FinishReply["state"] | undefined> {
  const until = clock.now() + ttlMs;
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
    const isLast = lease.signal.aborted || clock.now() >= until;
    try {
      return await send();
    } catch (error) {
      if (isLast || hasCode(error, "unauthorized")) return undefined;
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
