import type { Background } from "../background.ts";
import { type Clock, instant, msUntil } from "../clock.ts";
import type { Leftover } from "../commands/lease-commands.ts";
import { captureContext } from "../request-scope.ts";
import { mayBeTemporary } from "../store/retry.ts";
import type { RunOptions } from "../store/store.ts";
import { splitIntoChunks } from "./chunks.ts";
import type { Failures, Task } from "./request-batcher.ts";
import { createScheduler, type Scheduler } from "./scheduler.ts";

/**
 * Removes a client's orphaned leases, queue entries, and votes from the store. Also cancels in-flight acquire requests.
 */
export interface CleanUp {
  /**
   * Removes the orphans as soon as the store responds. Resolves once they're removed or expired.
   *
   * @param expiresInMs Time until the orphans expire automatically.
   * @param sendAlone Removes the orphans in an unbatched request.
   */
  add(
    expiresInMs: number,
    orphans: readonly Leftover[],
    sendAlone: (options: RunOptions) => Promise<unknown>,
  ): Promise<void>;
  /** Call this after any response from the store to resume pending tasks. */
  answered(): void;
  /** Number of unfinished tasks. */
  readonly size: number;
}

export interface CleanUpContext {
  readonly clock: Clock;
  readonly background: Background;
  /** Removes multiple attempts' orphans in one request, if the store supports it. */
  readonly together?: ((orphans: readonly Leftover[], options: RunOptions) => Promise<unknown>) | undefined;
  /** Default: a dedicated scheduler. */
  readonly scheduler?: Scheduler;
}

interface Removal extends Task {
  readonly orphans: readonly Leftover[];
  readonly sendAlone: (options: RunOptions) => Promise<unknown>;
}

/**
 * The per-request timeout starts at `MIN_LIMIT_MS` and doubles after each failure, up to `MAX_LIMIT_MS`. Even with
 * maximum backoff, a request succeeds within 5 seconds after the store recovers.
 */
const MIN_LIMIT_MS = 1000;
const MAX_LIMIT_MS = 2500;

/** Creates a client's cleanup queue. Performs no I/O until orphans are added. */
export function createCleanUp({
  clock,
  background,
  together,
  scheduler = createScheduler(clock, captureContext()),
}: CleanUpContext): CleanUp {
  async function send(removals: readonly Removal[], input: Failures): Promise<readonly unknown[]> {
    const failures = typeof input === "number" ? input : input.failures;
    const ms = Math.min(MIN_LIMIT_MS * 2 ** failures, MAX_LIMIT_MS);
    // The scheduler retries, so the store must not.
    const options: RunOptions = { background: true, budgetMs: ms, attemptMs: ms, retryWhile: () => false };
    const [first, second] = removals as [Removal, Removal?];
    try {
      if (together && second) {
        const orphans = removals.flatMap((removal) => removal.orphans);
        await Promise.all(splitIntoChunks(orphans).map((chunk) => together(chunk, options)));
      } else await first.sendAlone(options);
    } catch (error) {
      if (second || mayBeTemporary(error)) return removals.map(() => error);
    }
    for (const removal of removals) removal.expire();
    return removals.map(() => undefined);
  }

  const unfinished = new Set<Removal>();
  return {
    get size() {
      return unfinished.size;
    },
    add(expiresInMs, orphans, sendAlone) {
      const until = { from: instant(clock), ms: expiresInMs };
      const removed = new Promise<void>((resolve) => {
        const removal: Removal = {
          names: orphans.map(({ name }) => name),
          inContext: captureContext(),
          leftMs: () => msUntil(clock, until),
          isUrgent: false,
          // This is longer than the request timeout, so a request normally settles first. A resend only happens if the
          // runtime drops a request and never settles its promise.
          resendAfterMs: () => 2 * MAX_LIMIT_MS,
          expire() {
            unfinished.delete(removal);
            resolve();
          },
          // Tasks that share a `send` function are batched. If the store can't batch, give each task its own function.
          send: together ? send : (removals: readonly Removal[], failures) => send(removals, failures),
          orphans,
          sendAlone,
        };
        unfinished.add(removal);
        scheduler.add(removal);
      });
      background(removed);
      return removed;
    },
    answered: scheduler.answered,
  };
}
