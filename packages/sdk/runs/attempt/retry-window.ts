import { type Clock, instant, msUntil } from "../../core/clock.ts";
import { LAST_TRY_RESERVED_MS } from "../../core/store/retry-schedule.ts";
import type { RunOptions } from "../../core/store/store.ts";
import type { TaskPlan } from "./task-plan.ts";

/**
 * How long a job retries its start during an outage, even if it doesn't wait for other runs. Many schedulers deliver
 * only once, so giving up would lose the run.
 */
export const JOB_START_RETRY_MS = 10_000;
/**
 * A job with `attempts: 1` is the least likely to be redelivered, so its start request is retried for 30 seconds in
 * total.
 */
const SINGLE_ATTEMPT_RETRY_MS = 30_000 - LAST_TRY_RESERVED_MS;

/**
 * Returns the retry options for a request that's no longer useful after `remainingMs`. The request is retried for up to
 * one TTL, within the `maxRequests` limit.
 */
export function retryWindowFor({ ttlMs, budget }: TaskPlan, remainingMs: number): RunOptions {
  if (remainingMs <= 0) return {};
  const patienceMs = Math.min(remainingMs, ttlMs);
  const { waiting: tries, outageMs = patienceMs } = budget;
  return {
    patienceMs,
    spread: { tries, overMs: Math.min(outageMs, patienceMs) },
    retryWhile: (tryCount) => tryCount < tries,
  };
}

/** Starts a call's wait. The returned function supplies options for requests sent during that wait. */
export function startRetryWindow(clock: Clock, taskPlan: TaskPlan): () => RunOptions {
  const { params, waits, waitMs } = taskPlan;
  const startRetryMs = params.attempts === 1 ? SINGLE_ATTEMPT_RETRY_MS : JOB_START_RETRY_MS;
  const jobWaitMs = Math.max(waits.running || waits.busy ? waitMs : 0, startRetryMs);
  const deadline = { from: instant(clock), ms: "once" in params.task ? waitMs : jobWaitMs };
  return () => retryWindowFor(taskPlan, msUntil(clock, deadline));
}
