import { backgroundTimer, type Clock } from "../clock.ts";
import type { Background } from "../lease/keeper.ts";
import { isWorkerd } from "../request-scope.ts";

type WaitUntil = (work: Promise<unknown>) => void;

/** Keeps work alive that the platform would otherwise end with the response. */
export function createBackground(clock: Clock, waitUntil: WaitUntil | undefined): Background {
  const keepAlive = waitUntil ?? (isWorkerd() ? reportUnfinished(clock) : undefined);
  return (work) => {
    const settled = work.catch(() => {});
    try {
      keepAlive?.(settled);
    } catch {
      // A failing `waitUntil`, such as a detached `ctx.waitUntil`, must not affect the lock.
    }
  };
}

const HEARTBEAT_MS = 1000;
/** No heartbeat for so long: the request has ended, and its timers with it. */
const ENDED_MS = 3000;

/**
 * A Worker ends a request with all its work, without an error, when it has been answered. So only a later request can
 * report that somebody forgot to await a call.
 */
function reportUnfinished(clock: Clock): WaitUntil {
  const unfinished = new Set<{ aliveAt: number }>();
  return (work) => {
    const now = clock.now();
    for (const other of unfinished) {
      if (now - other.aliveAt < ENDED_MS) continue;
      unfinished.delete(other);
      console.warn(
        "holdfast: a request of this Worker ended before its work under a lock did, so the name stays locked until the " +
          "lease expires. Await each call, and pass waitUntil to createLocks.",
      );
    }
    const entry = { aliveAt: now };
    let timer: unknown;
    const beat = () => {
      entry.aliveAt = clock.now();
      timer = backgroundTimer(clock, beat, HEARTBEAT_MS);
    };
    unfinished.add(entry);
    beat();
    void work.then(() => {
      clock.clearTimeout(timer);
      unfinished.delete(entry);
    });
  };
}
