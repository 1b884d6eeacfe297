import { storeConnection } from "@holdfast/sdk/commands";
import { INSPECT_LIMIT } from "@holdfast/sdk/internal";
import { timeLimits } from "../instance/store-request-limits.ts";
import { batchedLockStore, type TenantContext } from "../instance/tenant-context.ts";
import { chooseQueuesToInspect, withLiveWaiters } from "./exclude-dead-waiters.ts";
import type { LockSnapshot } from "./lock-snapshot.ts";
import { chooseSharedLocksToInspect, withOldestHolder } from "./oldest-holders.ts";

/**
 * Which holder represents a shared lock. Finding the oldest costs an inspection, so only alerts and metrics request it.
 */
export type HolderSelection = "ending first" | "oldest";

/** Inspects locks for details missing from their records. A failed inspection leaves that lock unchanged. */
export async function addInspectionDetails(
  context: TenantContext,
  locks: readonly LockSnapshot[],
  holderSelection: HolderSelection,
): Promise<readonly LockSnapshot[]> {
  const locksToInspect = new Set([
    ...chooseQueuesToInspect(locks),
    ...(holderSelection === "oldest" ? chooseSharedLocksToInspect(locks) : []),
  ]);
  if (locksToInspect.size === 0) return locks;
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  async function inspectLock(lock: LockSnapshot): Promise<LockSnapshot> {
    const reply = await commands.inspect(lock.name, INSPECT_LIMIT, timeLimits());
    return withLiveWaiters(holderSelection === "oldest" ? withOldestHolder(lock, reply) : lock, reply);
  }
  return Promise.all(
    locks.map((lock) => (locksToInspect.has(lock) ? inspectLock(lock).catch(() => lock) : lock)),
  );
}
