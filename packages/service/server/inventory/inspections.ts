import { storeConnection } from "@holdfast/sdk/commands";
import { SHOWN } from "@holdfast/sdk/internal";
import { timeLimits } from "../instance/limits.ts";
import { batchedLockStore, type TenantContext } from "../instance/tenant.ts";
import type { SeenLock } from "./lock-snapshot.ts";
import { chooseSharedLocks, withOldestHolder } from "./oldest-holders.ts";
import { chooseQueues, withLiveWaiters } from "./queues.ts";

/**
 * Which holder represents a shared lock. Finding the oldest costs an inspection, so only alerts and metrics request it.
 */
export type ShownHolder = "ending first" | "oldest";

/** Inspects locks for details missing from their records. A failed inspection leaves that lock unchanged. */
export async function addInspections(
  context: TenantContext,
  locks: readonly SeenLock[],
  shown: ShownHolder,
): Promise<readonly SeenLock[]> {
  const inspected = new Set([
    ...chooseQueues(locks),
    ...(shown === "oldest" ? chooseSharedLocks(locks) : []),
  ]);
  if (inspected.size === 0) return locks;
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  async function inspect(lock: SeenLock): Promise<SeenLock> {
    const reply = await commands.inspect(lock.name, SHOWN, timeLimits());
    return withLiveWaiters(shown === "oldest" ? withOldestHolder(lock, reply) : lock, reply);
  }
  return Promise.all(locks.map((lock) => (inspected.has(lock) ? inspect(lock).catch(() => lock) : lock)));
}
