import type { Claim } from "../../../core/commands/acquire-attempt-fields.ts";
import type { Busy } from "../../../core/commands/decode-replies.ts";
import { type Holder, type Lock, type LockRequest, recordRequestOutcome } from "./lock-state.ts";

export function findHolder(lock: Lock, attemptId: string): Holder | undefined {
  return lock.holders.find((holder) => holder.attempt === attemptId);
}

export function findOwnLease(lock: Lock, { attempt, owner }: Claim): Holder | undefined {
  const holder = findHolder(lock, attempt);
  return holder?.owner === owner ? holder : undefined;
}

export function totalHolderWeight(lock: Lock): number {
  return lock.holders.reduce((sum, { weight }) => sum + weight, 0);
}

export function hasCapacity(lock: Lock, weight: number, capacity: number, now: number): boolean {
  return lock.closedUntil <= now && totalHolderWeight(lock) + weight <= capacity;
}

/** Fencing tokens are at least the current time in microseconds, so they keep increasing after a lock is deleted. */
export function nextFence(lock: Lock, now: number): number {
  return Math.max(lock.fence + 1, now * 1000);
}

/** Later acquisitions get a higher token. */
export function raiseFencingToken(lock: Lock, holder: Holder, fence: number): void {
  holder.fence = Math.max(holder.fence, fence);
  lock.fence = Math.max(lock.fence, fence);
}

export function grantLease(
  lock: Lock,
  { target, claim, terms }: LockRequest,
  leaseDurationMs: number,
  now: number,
): Holder {
  lock.fence = nextFence(lock, now);
  lock.firstFence ||= lock.fence;
  lock.closedUntil = 0;
  const holder: Holder = {
    attempt: claim.attempt,
    owner: claim.owner,
    fence: lock.fence,
    expiresAt: now + leaseDurationMs,
    weight: target.weight,
    mode: target.mode,
    isReserved: false,
    renewedAt: undefined,
    terms,
  };
  lock.holders.push(holder);
  return holder;
}

/** Extends a lease to `ttlMs` from now. Never shortens it, so duplicate or delayed requests are harmless. */
export function extendLease(holder: Holder, ttlMs: number, now: number): void {
  holder.expiresAt = Math.max(holder.expiresAt, now + ttlMs);
  holder.isReserved = false;
}

/** Gives a holder the TTL and lock-delay of a repeated request, if they're longer. */
export function confirmTerms(holder: Holder, { ttlMs, lockDelayMs }: Holder["terms"], now: number): void {
  extendLease(holder, ttlMs, now);
  if (lockDelayMs > holder.terms.lockDelayMs) holder.terms = { ...holder.terms, lockDelayMs };
}

export function endLease(lock: Lock, holder: Holder, outcome: "released" | "broken", now: number): void {
  lock.usedAt = Math.max(lock.usedAt, Math.min(holder.expiresAt, now));
  lock.holders = lock.holders.filter((otherHolder) => otherHolder !== holder);
  recordRequestOutcome(lock, holder.attempt, outcome);
}

/** The lock stays unavailable for the duration of any lock delay. */
export function expireLeases(lock: Lock, now: number): Holder[] {
  const expiredHolders = lock.holders.filter(({ expiresAt }) => expiresAt <= now);
  for (const holder of expiredHolders) {
    const { lockDelayMs } = holder.terms;
    if (lockDelayMs > 0) lock.closedUntil = Math.max(lock.closedUntil, holder.expiresAt + lockDelayMs);
    endLease(lock, holder, "broken", now);
  }
  return expiredHolders;
}

export function sortByExpiry(holders: readonly Holder[]): Holder[] {
  return [...holders].sort((a, b) => a.expiresAt - b.expiresAt || a.fence - b.fence);
}

/** When capacity may free up without a release: when the lock delay ends or the next lease expires. */
export function nextAvailableAt(lock: Lock, now: number): number {
  if (lock.closedUntil > now) return lock.closedUntil;
  return sortByExpiry(lock.holders)[0]?.expiresAt ?? now;
}

export function describeBusyLock(lock: Lock, now: number): Busy {
  const grantedAt = Math.floor(lock.fence / 1000);
  return { freeInMs: nextAvailableAt(lock, now) - now, heldForMs: Math.max(now - grantedAt, 0) };
}
