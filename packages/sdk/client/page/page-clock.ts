import { type Clock, systemClock } from "../../core/clock.ts";
import { pageWorker } from "./page-worker.ts";

/** A report that is older has waited for a page that was blocked. */
const HELD_UP_MS = 250;

/** The clock of a client in a page. Its timers are those of the page's worker, or without one the page's own. */
export const pageClock: Clock = {
  now: () => systemClock.now(),
  wall: () => systemClock.wall(),
  randomBytes: (length) => systemClock.randomBytes(length),
  setTimeout: (fn, ms) => (pageWorker().isRunning ? workerTimer(fn, ms) : ownTimer(fn, ms)),
  clearTimeout: (cancel) => (cancel as (() => void) | undefined)?.(),
};

function ownTimer(fn: () => void, ms: number): () => void {
  const handle = systemClock.setTimeout(fn, ms);
  return () => systemClock.clearTimeout(handle);
}

/**
 * A timer that was held up goes to the end of the worker's reports once. So after a dialog the page first learns of the
 * renewals that the worker has made meanwhile, and only then checks whether a lease has expired.
 */
function workerTimer(fn: () => void, ms: number): () => void {
  const fire = () => {
    cancel();
    fn();
  };
  let cancel = pageWorker().order({ afterMs: ms }, ({ postedAt }) => {
    if (Date.now() - postedAt < HELD_UP_MS) return fire();
    cancel();
    cancel = pageWorker().order({ afterMs: 0 }, fire);
  });
  return () => cancel();
}
