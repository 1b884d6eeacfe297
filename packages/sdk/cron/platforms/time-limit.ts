import { abortedBy } from "../../core/abort.ts";
import { sleep } from "../../core/clock.ts";
import { type Clock, HoldfastError } from "../../core/index.ts";

/** For the function to stop, and for its end to be recorded. A short limit is needed almost whole for the work. */
const stopMs = (limitMs: number) => Math.min(5000, limitMs / 60);

/** When the platform ends a delivery. */
export interface TimeLimit {
  readonly ms: number;
  /** The setting that gives the work more time. */
  readonly setting: string;
}

/** How far a delivery has gotten. */
export type Stage = "connecting" | "waiting" | "running";

/**
 * How long a delivery waits for another run. After half of the limit, a run that takes as long as the one before it would
 * not end in time. A short limit does not halve the wait, since a delivery that gives up is lost. It ends just
 * before the abort, so that no run begins then.
 */
export function waitWithin({ ms }: TimeLimit, usualLimitMs: number): number {
  return Math.floor(Math.min(Math.max(ms, usualLimitMs) / 2, ms - 2 * stopMs(ms)));
}

/**
 * Returns a signal that aborts with the given one, and shortly before the platform ends a delivery. The lease cannot do
 * that: its time begins after the wait for it, and the platform's begins before.
 */
export function abortBeforeLimit(
  clock: Clock,
  limit: TimeLimit | undefined,
  given: AbortSignal | undefined,
  stage: () => Stage,
): ReturnType<typeof abortedBy> {
  if (limit === undefined) return abortedBy(given);
  const timeUp = new AbortController();
  const stopped = new AbortController();
  sleep(clock, limit.ms - stopMs(limit.ms), stopped.signal).then(
    () => timeUp.abort(limitError(limit, stage())),
    () => {},
  );
  const abort = abortedBy(given, timeUp.signal);
  return {
    signal: abort.signal,
    stop() {
      stopped.abort();
      abort.stop();
    },
  };
}

function limitError({ ms, setting }: TimeLimit, stage: Stage): HoldfastError {
  const advice = {
    connecting: "The handler didn't start, because the database didn't respond. Check that it's reachable",
    waiting: "The handler didn't start, because another run held the lock. Lower waitMs",
    running: "Shorten the work",
  }[stage];
  return new HoldfastError(
    stage === "connecting" ? "unavailable" : "timeout",
    `the platform is about to end this delivery, after ${ms} ms. ${advice}, or if the platform allows more time, ` +
      `raise ${setting}.`,
  );
}
