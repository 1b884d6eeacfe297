import { type Clock, instant, msUntil } from "../../core/clock.ts";
import { LAST_TRY_MS } from "../../core/store/schedule.ts";
import type { RunOptions } from "../../core/store/store.ts";
import type { Plan } from "./plan.ts";

/** Many schedulers deliver only once, so a job outlasts an outage at its start even if it waits for no other run. */
export const JOB_START_MS = 10_000;
/** A job with `attempts: 1` is the least likely to be delivered again, so it tries for 30 seconds in all. */
const ONLY_START_MS = 30_000 - LAST_TRY_MS;

/** The options of a request that is of use for `leftMs` more. It is repeated for one TTL at most, within `maxRequests`. */
export function patienceFor({ ttlMs, budget }: Plan, leftMs: number): RunOptions {
  if (leftMs <= 0) return {};
  const patienceMs = Math.min(leftMs, ttlMs);
  const { waiting: tries, outageMs = patienceMs } = budget;
  return {
    patienceMs,
    spread: { tries, overMs: Math.min(outageMs, patienceMs) },
    retryWhile: (attempt) => attempt < tries,
  };
}

/** Begins the wait of a call. The returned function gives the options of a request that is sent during that wait. */
export function beginWait(clock: Clock, plan: Plan): () => RunOptions {
  const { ask, waits, waitMs } = plan;
  const startMs = ask.attempts === 1 ? ONLY_START_MS : JOB_START_MS;
  const jobWaitMs = Math.max(waits.running || waits.busy ? waitMs : 0, startMs);
  const end = { from: instant(clock), ms: "once" in ask.task ? waitMs : jobWaitMs };
  return () => patienceFor(plan, msUntil(clock, end));
}
