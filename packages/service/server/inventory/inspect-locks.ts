import { type InspectReply, storeConnection } from "@holdfast/sdk/commands";
import { INSPECT_LIMIT } from "@holdfast/sdk/internal";
import { timeLimits } from "../instance/store-request-limits.ts";
import { batchedLockStore, type TenantContext } from "../instance/tenant-context.ts";
import { chooseQueuesToInspect, withLiveWaiters } from "./exclude-dead-waiters.ts";
import type { LockSnapshot } from "./lock-snapshot.ts";
import { chooseSharedLocksToInspect, withOldestHolder } from "./oldest-holders.ts";

/** Which holder represents a shared lock. Finding the oldest costs an inspection. */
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
  return inspectSome(context, locks, locksToInspect, (lock, reply) =>
    withLiveWaiters(holderSelection === "oldest" ? withOldestHolder(lock, reply) : lock, reply),
  );
}

/** Makes the oldest holders represent shared locks that were read as "ending first". */
export function withOldestHolders(
  context: TenantContext,
  locks: readonly LockSnapshot[],
): Promise<readonly LockSnapshot[]> {
  return inspectSome(context, locks, new Set(chooseSharedLocksToInspect(locks)), (lock, reply) => ({
    ...lock,
    holder: withOldestHolder(lock, reply).holder,
  }));
}

async function inspectSome(
  context: TenantContext,
  locks: readonly LockSnapshot[],
  locksToInspect: ReadonlySet<LockSnapshot>,
  update: (lock: LockSnapshot, reply: InspectReply) => LockSnapshot,
): Promise<readonly LockSnapshot[]> {
  if (locksToInspect.size === 0) return locks;
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  const inspectLock = async (lock: LockSnapshot) =>
    update(lock, await commands.inspect(lock.name, INSPECT_LIMIT, timeLimits()));
  return Promise.all(
    locks.map((lock) => (locksToInspect.has(lock) ? inspectLock(lock).catch(() => lock) : lock)),
  );
}
