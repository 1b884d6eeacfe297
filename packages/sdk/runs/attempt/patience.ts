import { type Clock, instant, msUntil } from "../../core/clock.ts";
import { LAST_TRY_MS } from "../../core/store/schedule.ts";
import type { RunOptions } from "../../core/store/store.ts";
import type { Plan } from "./plan.ts";

/**
 * Many schedulers only deliver once, so a job retries its start during an outage even if it doesn't wait for other
 * runs.
 */
export const JOB_START_MS = 10_000;
/** A job with `attempts: 1` is the least likely to be redelivered, so it retries for 30 seconds total. */
const ONLY_START_MS = 30_000 - LAST_TRY_MS;

/** Options for a request that stays useful for `leftMs`. It's retried for up to one TTL, within `maxRequests`. */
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

/** Starts a call's wait. The returned function supplies options for requests sent during that wait. */
export function beginWait(clock: Clock, plan: Plan): () => RunOptions {
  const { ask, waits, waitMs } = plan;
  const startMs = ask.attempts === 1 ? ONLY_START_MS : JOB_START_MS;
  const jobWaitMs = Math.max(waits.running || waits.busy ? waitMs : 0, startMs);
  const end = { from: instant(clock), ms: "once" in ask.task ? waitMs : jobWaitMs };
  return () => patienceFor(plan, msUntil(clock, end));
}
