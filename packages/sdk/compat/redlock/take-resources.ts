import { systemClock } from "../../core/clock.ts";
import type { Locks } from "../../core/create-locks.ts";
import { hasCode, type LockTimeoutError } from "../../core/errors.ts";
import { leave } from "../../core/lease/held-lease.ts";
import type { Lease } from "../../core/lease/lease.ts";

interface TakeOptions {
  readonly ttlMs: number;
  readonly renew: boolean;
  readonly waitMs: number;
}

/**
 * Acquires all resources on one server. `acquireAll` alone would hold the free resources that sort before a busy one,
 * which blocks callers that redlock serves. So the caller first waits for the busy resource without holding anything.
 *
 * If another resource is busy by then, it falls back to `acquireAll`. A queue leaves no gaps between holders, so a caller
 * that kept giving up its turn would starve on two resources in constant demand.
 *
 * @param names - Sorted, as `checkNames` returns them.
 * @returns leases that together cover the resources.
 * @throws like `acquireAll`.
 */
export async function takeResources(
  locks: Locks,
  names: readonly string[],
  { waitMs, ...terms }: TakeOptions,
): Promise<Lease[]> {
  const take = (some: readonly string[], ms: number) => locks.acquireAll(some, { ...terms, waitMs: ms });
  if (names.length === 1 || waitMs === 0) return [await take(names, waitMs)];

  const deadline = systemClock.now() + waitMs;
  const leftMs = () => Math.max(deadline - systemClock.now(), 0);
  let busyName: string;
  try {
    return [await take(names, 0)];
  } catch (error) {
    if (!hasCode(error, "timeout")) throw error;
    busyName = (error as LockTimeoutError).lock;
  }
  // `acquireAll` holds nothing while it waits for the first resource.
  if (busyName === names[0]) return [await take(names, leftMs())];

  const otherNames = names.filter((name) => name !== busyName);
  const turn = await take([busyName], leftMs());
  try {
    return [turn, await take(otherNames, 0)];
  } catch (error) {
    // Waiting while holding a resource out of order could deadlock.
    await leave(turn);
    if (!hasCode(error, "timeout")) throw error;
  }
  return [await take(names, leftMs())];
}
