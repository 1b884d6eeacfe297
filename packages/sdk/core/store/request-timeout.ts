import { type Clock, raceTimeout } from "../clock.ts";
import { millisecondsHint } from "../errors.ts";
import { isWorkerd } from "../request-scope.ts";
import { isWorkerClock, wasClockBehind } from "./process-stalls.ts";
import type { TryFailure } from "./retry.ts";
import type { RunOptions } from "./store.ts";

/**
 * Added to timeout errors in a Worker. Its clock is frozen during computation and timers start from that stale time, so
 * a timeout can fire early.
 */
const WORKER_TIMEOUT_HINT = " (in a Worker, this can include CPU time since the last fetch)";

/**
 * Runs one attempt, returning a timeout after `timeoutMs` even if `runAttempt` ignores its signal. Results that arrive
 * after the abort are ignored because `@upstash/redis` fabricates a response in that case.
 *
 * @param runAttempt - Receives a function that creates the signal on demand, which saves microseconds if it's never
 * used.
 */
export async function withTimeLimit<T extends object>(
  clock: Clock,
  timeoutMs: number,
  { signal, background }: RunOptions,
  runAttempt: (signal: () => AbortSignal) => Promise<T>,
): Promise<T | TryFailure> {
  signal?.throwIfAborted();
  let controller: AbortController | undefined;
  let isAttemptAborted = false;
  const attemptPromise = runAttempt(() => {
    controller ??= new AbortController();
    if (isAttemptAborted) controller.abort();
    return controller.signal;
  });
  let result: T | undefined;
  try {
    result = await raceTimeout(clock, timeoutMs, attemptPromise, signal, background);
  } finally {
    if (!result) {
      isAttemptAborted = true;
      controller?.abort();
    }
  }
  if (result) return result;
  const timeoutHint = millisecondsHint(timeoutMs) || (isWorkerd() ? WORKER_TIMEOUT_HINT : "");
  const timeoutFailure: TryFailure = {
    retry: "timeout",
    text: `timed out after ${Math.round(timeoutMs)} ms${timeoutHint}`,
  };
  const isClockStale = isWorkerClock(clock) && (await wasClockBehind(clock, attemptPromise, background));
  return isClockStale ? { ...timeoutFailure, wasClockBehind: true } : timeoutFailure;
}
