import type { InspectReply } from "@holdfast/sdk/commands";
import { hasUnlistedHolders } from "@holdfast/sdk/internal";
import { isOldestHolderUnknown, type LockSnapshot } from "./lock-snapshot.ts";

/** Maximum shared locks to inspect, starting with those with the most holders. Each costs a few commands. */
const MAX_INSPECTED_LOCKS = 50;

export function chooseSharedLocksToInspect(locks: readonly LockSnapshot[]): LockSnapshot[] {
  const sharedLocks = locks.filter(isOldestHolderUnknown);
  return sharedLocks.sort((a, b) => b.holders - a.holders).slice(0, MAX_INSPECTED_LOCKS);
}

/** A record names only the newest holders, which would hide a stuck one. */
export function withOldestHolder(lock: LockSnapshot, reply: InspectReply): LockSnapshot {
  if (!isOldestHolderUnknown(lock)) return lock;
  const [oldestHolder] = reply.holders.toSorted((a, b) => a.fence - b.fence);
  if (!oldestHolder) return { ...lock, hasOldestHolder: true };
  return { ...withHolder(lock, oldestHolder, reply), hasOldestHolder: !hasUnlistedHolders(reply) };
}

/** Makes one of an inspection's holders represent the lock. */
export function withHolder(
  lock: LockSnapshot,
  { hash, fence, expiry, renewedAt, mode, metadata }: InspectReply["holders"][number],
  { serverNow }: InspectReply,
): LockSnapshot {
  const clockOffsetMs = Date.now() - serverNow;
  const since = Math.floor(fence / 1000) + clockOffsetMs;
  return {
    ...lock,
    holder: {
      attempt: undefined,
      hash,
      fence,
      since,
      renewedAt: renewedAt && renewedAt + clockOffsetMs,
      expiresAt: expiry + clockOffsetMs,
      mode,
      metadata,
    },
  };
}
