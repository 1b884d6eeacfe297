import { atMost, type Clock, systemClock } from "../clock.ts";
import { unitHint } from "../errors.ts";
import { isWorkerd } from "../request-scope.ts";
import type { TryFailure } from "./retry.ts";
import type { RunOptions } from "./store.ts";

/**
 * Runs one try for at most `limitMs`, then returns a timeout. It settles in time even if the work ignores its signal.
 * What the work returns after that signal has aborted is ignored: `@upstash/redis` fabricates an answer then.
 *
 * @param work - Gets a function that creates the signal. Without the call, none is made: that takes microseconds.
 */
export async function withTimeLimit<T extends object>(
  clock: Clock,
  limitMs: number,
  { signal, background }: RunOptions,
  work: (signal: () => AbortSignal) => Promise<T>,
): Promise<T | TryFailure> {
  signal?.throwIfAborted();
  let controller: AbortController | undefined;
  let isStopped = false;
  const answer = work(() => {
    controller ??= new AbortController();
    if (isStopped) controller.abort();
    return controller.signal;
  });
  let inTime: T | undefined;
  try {
    inTime = await atMost(clock, limitMs, answer, signal, background);
  } finally {
    if (!inTime) {
      isStopped = true;
      controller?.abort();
    }
  }
  if (inTime) return inTime;
  const text = `no answer within ${Math.round(limitMs)} ms${unitHint(limitMs)}`;
  if (!isWorkerClock(clock)) return { retry: "timeout", text };
  return { retry: "timeout", text, clockJumpMs: await measureJump(clock, answer, background) };
}

/**
 * The clock of a deployed Worker stands still while code computes, and timers count from that stale time. After 20
 * seconds of computing, a limit of 5 is over as soon as it is set. The timer does not reveal that, since it shows exactly
 * the time for which it was set. Such a clock has a single time for `performance.now()` and `Date.now()`.
 */
function isWorkerClock(clock: Clock): boolean {
  return isWorkerd() || clock.now() === clock.wall();
}

/** How long to wait for the end of an aborted request, which a `fetch` may never report. */
const ABORT_WAIT_MS = 50;

/** How far the clock jumps ahead when the aborted request ends. That is I/O, which brings a stale clock up to date. */
async function measureJump(clock: Clock, aborted: Promise<unknown>, background?: boolean): Promise<number> {
  const before = clock.now();
  const ended = aborted.then(
    () => true,
    () => true,
  );
  // Not on `clock`, whose timers are in doubt.
  const hasEnded = await atMost(systemClock, ABORT_WAIT_MS, ended, undefined, background);
  return hasEnded ? clock.now() - before : 0;
}
