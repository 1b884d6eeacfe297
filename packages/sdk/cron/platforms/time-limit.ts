import { abortedBy } from "../../core/abort.ts";
import { sleep } from "../../core/clock.ts";
import { type Clock, HoldfastError } from "../../core/index.ts";

/** For the function to stop, and for its end to be recorded. */
const STOP_MS = 5000;
/** A function with a short limit needs most of it for its work. */
const MAX_STOP_SHARE = 0.1;

/** A wait ends before the abort, so that its delivery is answered with the reason. */
const MAX_WAIT_SHARE = 0.85;

/** When the platform ends a delivery. */
export interface TimeLimit {
  readonly ms: number;
  /** The setting that gives the work more time. */
  readonly setting: string;
}

/**
 * How long a delivery waits for another run. After half of the limit, a run that takes as long as the one before it would
 * not end in time. A short limit does not halve the wait, since a delivery that gives up is lost.
 */
export function waitWithin({ ms }: TimeLimit, usualLimitMs: number): number {
  return Math.floor(Math.min(Math.max(ms, usualLimitMs) / 2, ms * MAX_WAIT_SHARE));
}

/**
 * Returns a signal that aborts with the given one, and shortly before the platform ends a delivery. The lease cannot do
 * that: its time begins after the wait for it, and the platform's begins before.
 */
export function abortBeforeLimit(
  clock: Clock,
  limit: TimeLimit | undefined,
  given: AbortSignal | undefined,
): ReturnType<typeof abortedBy> {
  if (limit === undefined) return abortedBy(given);
  const timeUp = new AbortController();
  const stopped = new AbortController();
  const message =
    `the platform is about to end this delivery, after ${limit.ms} ms. Shorten the work, or if the platform allows ` +
    `more time, raise ${limit.setting}.`;
  sleep(clock, limit.ms - Math.min(STOP_MS, limit.ms * MAX_STOP_SHARE), stopped.signal).then(
    () => timeUp.abort(new HoldfastError("timeout", message)),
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
