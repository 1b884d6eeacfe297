import type { Target } from "../../../core/commands/target.ts";
import type { Step } from "../database/database.ts";
import { names } from "../database/names.ts";
import { endLease, expireLeases } from "./holders.ts";
import { hashAttempt } from "./inspect.ts";
import { type Holder, openLock, readLock, remember } from "./lock.ts";
import { advance } from "./queue.ts";

// Operator commands. `call` identifies each call so that a retry doesn't undo later changes.

/**
 * Revokes all leases and returns whether there were any. Pass a fencing token or attempt hash as `only` to revoke just
 * that lease.
 */
export function forceRelease(step: Step, name: string, call: string, only: string | undefined): boolean {
  const lock = readLock(step, name);
  if (lock.outcomes.has(call)) return lock.outcomes.get(call) === "broke-a-lease";
  // Don't serve waiters yet, or their new leases would be revoked too.
  expireLeases(lock, step.now);
  const isMeant = ({ attempt, fence }: Holder) =>
    only === undefined || only === String(fence) || only === hashAttempt(attempt);
  const broken = lock.holders.filter(isMeant);
  for (const holder of broken) endLease(lock, holder, "broken", step.now);
  remember(lock, call, broken.length > 0 ? "broke-a-lease" : "broke-nothing");
  lock.usedAt = step.now;
  names(step).set(name, lock);
  advance(step, lock);
  return broken.length > 0;
}

/** Existing leases remain even if they no longer fit. */
export function resize(step: Step, target: Target, call: string): void {
  const lock = openLock(step, target);
  if (lock.outcomes.has(call)) return;
  remember(lock, call, "resized");
  lock.capacity = target.capacity;
  lock.isResized = true;
  for (const waiter of lock.waiters) waiter.capacity = target.capacity;
  lock.usedAt = step.now;
  advance(step, lock);
}
