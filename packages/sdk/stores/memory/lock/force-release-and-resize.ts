import type { Target } from "../../../core/commands/acquire-attempt-fields.ts";
import type { CommandContext } from "../database/database.ts";
import { lockNamesTable } from "../database/lock-names-table.ts";
import { endLease, expireLeases } from "./holders.ts";
import { hashAttempt } from "./inspect.ts";
import { getOrCreateLock, type Holder, readLockOrEmpty, recordRequestOutcome } from "./lock-state.ts";
import { advanceLockState } from "./waiter-queue.ts";

// Operator commands. `callId` identifies each call so that a retry doesn't undo later changes.

/**
 * Revokes all leases with a token up to `maxFence`, and returns whether there were any. Pass a fencing token or attempt
 * hash as `fenceOrAttemptHash` to revoke just that lease.
 */
export function forceRelease(
  context: CommandContext,
  name: string,
  callId: string,
  fenceOrAttemptHash: string | undefined,
  maxFence: number | undefined,
): boolean {
  const lock = readLockOrEmpty(context, name);
  if (lock.outcomes.has(callId)) return lock.outcomes.get(callId) === "broke-a-lease";
  // Don't serve waiters yet, or their new leases would be revoked too.
  expireLeases(lock, context.now);
  const matchesFilter = ({ attempt, fence }: Holder) =>
    fenceOrAttemptHash === undefined
      ? maxFence !== undefined && fence <= maxFence
      : fenceOrAttemptHash === String(fence) || fenceOrAttemptHash === hashAttempt(attempt);
  const revokedLeases = lock.holders.filter(matchesFilter);
  for (const holder of revokedLeases) endLease(lock, holder, "broken", context.now);
  recordRequestOutcome(lock, callId, revokedLeases.length > 0 ? "broke-a-lease" : "broke-nothing");
  lock.usedAt = context.now;
  lockNamesTable(context).set(name, lock);
  advanceLockState(context, lock);
  return revokedLeases.length > 0;
}

/** Existing leases remain even if they no longer fit. */
export function resize(context: CommandContext, lockTarget: Target, callId: string): void {
  const lock = getOrCreateLock(context, lockTarget);
  if (lock.outcomes.has(callId)) return;
  recordRequestOutcome(lock, callId, "resized");
  lock.capacity = lockTarget.capacity;
  lock.isResized = true;
  for (const waiter of lock.waiters) waiter.capacity = lockTarget.capacity;
  lock.usedAt = context.now;
  advanceLockState(context, lock);
}
