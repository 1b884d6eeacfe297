import { type Clock, systemClock } from "../../core/clock.ts";
import { pageWorker } from "./timer-worker.ts";

/** If a worker's report takes at least this long to arrive, assume that the page was blocked. */
const PAGE_BLOCKED_THRESHOLD_MS = 250;

export const pageClock: Clock = {
  now: () => systemClock.now(),
  wall: () => systemClock.wall(),
  randomBytes: (length) => systemClock.randomBytes(length),
  setTimeout: (fn, ms) => (pageWorker().isRunning ? startWorkerTimer(fn, ms) : startNativeTimer(fn, ms)),
  clearTimeout: (cancelTimer) => (cancelTimer as (() => void) | undefined)?.(),
};

function startNativeTimer(fn: () => void, ms: number): () => void {
  const handle = systemClock.setTimeout(fn, ms);
  return () => systemClock.clearTimeout(handle);
}

/**
 * If the page was blocked when the timer fired, `fn` waits for one more round trip to the worker, so the worker's
 * pending reports are handled first. That way, after a dialog closes, the page sees the worker's renewals before it
 * checks whether a lease has expired.
 */
function startWorkerTimer(fn: () => void, ms: number): () => void {
  const fire = () => {
    cancelTimer();
    fn();
  };
  let cancelTimer = pageWorker().schedule({ afterMs: ms }, ({ postedAt }) => {
    if (Date.now() - postedAt < PAGE_BLOCKED_THRESHOLD_MS) return fire();
    cancelTimer();
    cancelTimer = pageWorker().schedule({ afterMs: 0 }, fire);
  });
  return () => cancelTimer();
}
