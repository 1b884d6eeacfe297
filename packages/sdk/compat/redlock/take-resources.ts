import { randomFraction, sleep, systemClock } from "../../core/clock.ts";
import type { Locks } from "../../core/create-locks.ts";
import { hasCode, type LockTimeoutError } from "../../core/errors.ts";
import { leave } from "../../core/lease/held-lease.ts";
import type { Lease } from "../../core/lease/lease.ts";

interface TakeOptions {
  readonly ttlMs: number;
  readonly renew: boolean;
  readonly waitMs: number;
  /** The longest backoff after a turn that the caller couldn't use. */
  readonly backoffMs: number;
}

/** How long a starving caller may keep some resources while it waits for the rest. Doubles each time it isn't enough. */
const FIRST_HOLD_MS = 500;

/**
 * Acquires all resources on one server, and holds none of them while it waits. `acquireAll` alone would keep the first
 * resources while it waits for a later one, which blocks callers that redlock serves.
 *
 * The caller queues for one busy resource. When its turn comes, it keeps that resource and tries the others once. If one
 * of those is busy, it gives up its turn and starts over.
 *
 * The exception is a starving caller, which has given up two turns at the same resource. Unlike redlock's polling, a queue
 * leaves no gaps between holders, so two resources in constant demand would never be free together. That caller waits in
 * `acquireAll` for a limited time.
 *
 * @returns leases that together cover the resources.
 * @throws like `acquireAll`.
 */
export async function takeResources(
  locks: Locks,
  names: readonly string[],
  { waitMs, backoffMs, ...terms }: TakeOptions,
): Promise<Lease[]> {
  const take = (some: readonly string[], ms: number) => locks.acquireAll(some, { ...terms, waitMs: ms });
  if (names.length === 1) return [await take(names, waitMs)];

  const deadline = systemClock.now() + waitMs;
  const leftMs = () => Math.max(deadline - systemClock.now(), 0);
  const givenUp = new Set<string>();
  let holdMs = FIRST_HOLD_MS;
  let isStarving = false;
  for (;;) {
    let busyName: string;
    try {
      return [await take(names, isStarving ? Math.min(holdMs, leftMs()) : 0)];
    } catch (error) {
      if (!hasCode(error, "timeout") || leftMs() === 0) throw error;
      busyName = (error as LockTimeoutError).lock;
    }
    if (isStarving) {
      givenUp.clear();
      holdMs *= 2;
    }

    const otherNames = names.filter((name) => name !== busyName);
    const turn = await take([busyName], leftMs());
    try {
      return [turn, await take(otherNames, 0)];
    } catch (error) {
      await leave(turn);
      if (!hasCode(error, "timeout")) throw error;
    }
    isStarving = givenUp.has(busyName);
    givenUp.add(busyName);
    // Two callers can each get a turn at the resource that the other needs. Without a random backoff, they could keep
    // colliding, and every waiter would send another round of requests after each release.
    await sleep(systemClock, Math.min(randomFraction(systemClock) * backoffMs, leftMs()));
  }
}
