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
 * Removes what a client no longer needs from the store: leases, queue entries, and votes. Also cancels acquire requests
 * that have not arrived yet.
 */
export interface CleanUp {
  /**
   * Removes the leftovers as soon as the store answers. Resolves when they are removed, or have expired.
   *
   * @param lastsMs when they expire without this.
   * @param alone removes these leftovers in a request of their own.
   */
  add(
    lastsMs: number,
    leftovers: readonly Leftover[],
    alone: (options: RunOptions) => Promise<unknown>,
  ): Promise<void>;
  /** Call this when the store has answered any request: the tasks that wait for it are then sent. */
  answered(): void;
  /** The tasks that are not finished. */
  readonly size: number;
}

export interface CleanUpContext {
  readonly clock: Clock;
  readonly background: Background;
  /** Removes the leftovers of several attempts in one request, if the store supports that. */
  readonly together?: ((leftovers: readonly Leftover[], options: RunOptions) => Promise<unknown>) | undefined;
  /** Default: one of its own. */
  readonly scheduler?: Scheduler;
}

interface Removal extends Task {
  readonly leftovers: readonly Leftover[];
  readonly alone: (options: RunOptions) => Promise<unknown>;
}

/** Time limit of one request. With the longest pause, the first request succeeds within 5 s after the store is back. */
const MIN_LIMIT_MS = 1000;
const MAX_LIMIT_MS = 2500;

/** Creates the cleanup of one client. Does no I/O until leftovers are added. */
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
          // Only if the runtime has dropped a request without settling it.
          resendAfterMs: () => 2 * MAX_LIMIT_MS,
          expire() {
            unfinished.delete(removal);
            resolve();
          },
          // Only tasks with the same function share a request.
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
