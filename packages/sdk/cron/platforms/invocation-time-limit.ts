import { combineSignals } from "../../core/abort-signals.ts";
import { sleep } from "../../core/clock.ts";
import { type Clock, HoldfastError } from "../../core/index.ts";
import { maxHoldWithinBudget, splitRequestBudget } from "../../runs/attempt/allocate-max-requests.ts";
import type { CommonOptions } from "../../runs/attempt/parse-task-options.ts";
import { DAY_MS } from "../../runs/limits-and-validation.ts";

/**
 * Time reserved to stop the function and record the result. A short time limit gets a smaller margin, because the work
 * then needs nearly all the time.
 */
const stopMarginMs = (limitMs: number) => Math.min(5000, limitMs / 60);

export interface TimeLimit {
  readonly ms: number;
  /** The setting that gives the work more time. */
  readonly settingName: string;
}

export type DeliveryStage = "connecting" | "waiting" | "running";

/**
 * Returns how long a delivery waits for another run to finish. Normally that's half the time limit. After a longer
 * wait, this run wouldn't finish in time if it took as long as the other one.
 *
 * If the limit is below `defaultLimitMs`, the delivery still waits up to half of `defaultLimitMs`, because a delivery
 * that gives up is lost. The wait always ends a little before `abortBeforeLimit` aborts, so a run doesn't start just as
 * it's being aborted.
 */
export function waitMsForLimit({ ms }: TimeLimit, defaultLimitMs: number): number {
  return Math.floor(Math.min(Math.max(ms, defaultLimitMs) / 2, ms - 2 * stopMarginMs(ms)));
}

/**
 * Returns a `lockAtMostForMs` that lasts until the platform's deadline, or as long as `maxRequests` can renew `ttlMs`.
 * If the lock expired sooner, a duplicate could start while the function is still working. It's never below
 * `defaultMaxHoldMs`, which the other options were validated against.
 */
export function maxHoldMsForLimit(
  { ms }: TimeLimit,
  defaultMaxHoldMs: number,
  options: CommonOptions,
): number {
  const { maxRequests, ttlMs = Number.POSITIVE_INFINITY } = options;
  const maxRenewableMs = maxHoldWithinBudget(splitRequestBudget(maxRequests), ttlMs);
  return ms > defaultMaxHoldMs ? Math.min(Math.ceil(ms), maxRenewableMs, DAY_MS) : defaultMaxHoldMs;
}

/**
 * The lease can't enforce the platform's time limit: the platform's timer includes the wait for the lock, but the
 * lease's timer doesn't.
 */
export function abortBeforeLimit(
  clock: Clock,
  limit: TimeLimit | undefined,
  callerSignal: AbortSignal | undefined,
  getStage: () => DeliveryStage,
): ReturnType<typeof combineSignals> {
  if (limit === undefined) return combineSignals(callerSignal);
  const timeoutController = new AbortController();
  const timerController = new AbortController();
  sleep(clock, limit.ms - stopMarginMs(limit.ms), timerController.signal).then(
    () => timeoutController.abort(timeLimitError(limit, getStage())),
    () => {},
  );
  const combinedAbort = combineSignals(callerSignal, timeoutController.signal);
  return {
    signal: combinedAbort.signal,
    stop() {
      timerController.abort();
      combinedAbort.stop();
    },
  };
}

function timeLimitError({ ms, settingName }: TimeLimit, stage: DeliveryStage): HoldfastError {
  const advice = {
    connecting: "The handler didn't start, because the database didn't respond. Check that it's reachable",
    waiting: "The handler didn't start, because another run held the lock. Lower waitMs",
    running: "Shorten the job",
  }[stage];
  return new HoldfastError(
    stage === "connecting" ? "unavailable" : "timeout",
    `this invocation is about to reach its ${ms} ms time limit. ${advice} or, if the platform allows more time, ` +
      `raise ${settingName}.`,
  );
}
