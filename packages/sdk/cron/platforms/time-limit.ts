import { abortedBy } from "../../core/abort.ts";
import { sleep } from "../../core/clock.ts";
import { type Clock, HoldfastError } from "../../core/index.ts";

/** For the function to stop, and for its end to be recorded. */
const STOP_MS = 5000;
/** A function with a short limit needs most of it for its work. */
const MAX_STOP_SHARE = 0.1;

/** When the platform ends a delivery. */
export interface TimeLimit {
  readonly ms: number;
  /** The setting that gives the work more time. */
  readonly setting: string;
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
