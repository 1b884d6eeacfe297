import { setTimeout as sleep } from "node:timers/promises";

/**
 * Tracks background work, such as releasing a lock that was granted after the caller stopped waiting. Tracking the work
 * doesn't keep the process alive.
 */
export function trackBackgroundWork(): {
  keep(work: Promise<unknown>): void;
  /** Waits for all work, including any added in the meantime. */
  waitForAll(): Promise<void>;
} {
  const pendingWork = new Set<Promise<unknown>>();
  return {
    keep(work) {
      pendingWork.add(work);
      const untrack = () => pendingWork.delete(work);
      work.then(untrack, untrack);
    },
    async waitForAll() {
      while (pendingWork.size > 0) await Promise.allSettled(pendingWork);
    },
  };
}

/** Waits up to `timeoutMs` for the work, keeping the process alive. */
export async function waitAtMost(timeoutMs: number, work: Promise<unknown>): Promise<void> {
  const timeoutController = new AbortController();
  await Promise.race([work, sleep(timeoutMs, undefined, timeoutController).catch(() => {})]);
  timeoutController.abort();
}
