import type { Background } from "../background.ts";
import { type Clock, instant, msUntil } from "../clock.ts";
import type { Leftover } from "../commands/lease-commands.ts";
import { captureContext } from "../request-scope.ts";
import { mayBeTemporary } from "../store/retry.ts";
import type { RunOptions } from "../store/store.ts";
import type { Failures, Task } from "./lane.ts";
import { portions } from "./portions.ts";
import { createScheduler, type Scheduler } from "./scheduler.ts";

/**
 * Removes a client's leftover leases, queue entries, and votes from the store. Also cancels in-flight acquire requests.
 */
export interface CleanUp {
  /**
   * Removes the leftovers as soon as the store responds. Resolves once they're removed or expired.
   *
   * @param lastsMs Time until the leftovers expire automatically.
   * @param alone Removes the leftovers in an unbatched request.
   */
  add(
    lastsMs: number,
    leftovers: readonly Leftover[],
    alone: (options: RunOptions) => Promise<unknown>,
  ): Promise<void>;
  /** Call this after any response from the store to resume pending tasks. */
  answered(): void;
  /** Number of unfinished tasks. */
  readonly size: number;
}

export interface CleanUpContext {
  readonly clock: Clock;
  readonly background: Background;
  /** Removes multiple attempts' leftovers in one request, if the store supports it. */
  readonly together?: ((leftovers: readonly Leftover[], options: RunOptions) => Promise<unknown>) | undefined;
  /** Default: a dedicated scheduler. */
  readonly scheduler?: Scheduler;
}

interface Removal extends Task {
  readonly leftovers: readonly Leftover[];
  readonly alone: (options: RunOptions) => Promise<unknown>;
}

/** Per-request timeout. Even with maximum backoff, a request succeeds within 5 seconds after the store recovers. */
const MIN_LIMIT_MS = 1000;
const MAX_LIMIT_MS = 2500;

/** Creates a client's cleanup queue. Performs no I/O until leftovers are added. */
export function createCleanUp({
  clock,
  background,
  together,
  scheduler = createScheduler(clock, captureContext()),
}: CleanUpContext): CleanUp {
  async function send(removals: readonly Removal[], given: Failures): Promise<readonly unknown[]> {
    const failures = typeof given === "number" ? given : given.failures;
    const ms = Math.min(MIN_LIMIT_MS * 2 ** failures, MAX_LIMIT_MS);
    // The scheduler retries, so the store must not.
    const options: RunOptions = { background: true, budgetMs: ms, attemptMs: ms, retryWhile: () => false };
    const [first, second] = removals as [Removal, Removal?];
    try {
      if (together && second) {
        const leftovers = removals.flatMap((removal) => removal.leftovers);
        await Promise.all(portions(leftovers).map((part) => together(part, options)));
      } else await first.alone(options);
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
    add(lastsMs, leftovers, alone) {
      const until = { from: instant(clock), ms: lastsMs };
      const removed = new Promise<void>((resolve) => {
        const removal: Removal = {
          names: leftovers.map(({ name }) => name),
          inContext: captureContext(),
          leftMs: () => msUntil(clock, until),
          isUrgent: false,
          // This delay exceeds the request timeout, so it only elapses if the runtime drops a request without settling
          // it.
          resendAfterMs: () => 2 * MAX_LIMIT_MS,
          expire() {
            unfinished.delete(removal);
            resolve();
          },
          // Tasks that share a `send` function are batched. If the store can't batch, give each task its own function.
          send: together ? send : (removals: readonly Removal[], failures) => send(removals, failures),
          leftovers,
          alone,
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
