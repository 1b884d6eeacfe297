import type { ConvertReply } from "../../../core/commands/replies.ts";
import type { Claim, Target } from "../../../core/commands/target.ts";
import type { LeaseMode } from "../../../core/types.ts";
import type { Step } from "../database/database.ts";
import { kindMismatch, names } from "../database/names.ts";
import { endLease, expireLeases, findOwnLease, hasRoom, nextFence, prolong, raiseFence } from "./holders.ts";
import { findLock, type Holder, KEEP_MS, type Lock, openLock, readLock } from "./lock.ts";
import { advance, leaveQueue } from "./queue.ts";

// Commands that follow `acquire`. Each may arrive twice or late.

export interface Extension extends Claim {
  readonly name: string;
  readonly ttlMs: number;
  /** Raises the lock's fencing token to match a multi-lock lease whose locks were acquired one at a time. */
  readonly minFence?: number | undefined;
}

/** Returns the lease's remaining milliseconds, or 0 if it isn't held. */
export function extend(step: Step, { name, ttlMs, minFence, ...claim }: Extension): number {
  const lock = findLock(step, name);
  if (!lock) return 0;
  advance(step, lock);
  const holder = findOwnLease(lock, claim);
  if (!holder) return 0;
  prolong(holder, ttlMs, step.now);
  if (minFence) raiseFence(lock, holder, minFence);
  else holder.renewedAt = step.now;
  advance(step, lock);
  return holder.expiresAt - step.now;
}

/**
 * Returns whether this request or an earlier try released the lease. If the lease has expired but no command has
 * removed it yet, it's released normally, without a lock delay. That's safe because nobody else has held the lock
 * since, and the holder has stopped working.
 */
export function release(step: Step, name: string, claim: Claim): boolean {
  const lock = findLock(step, name);
  if (!lock) return false;
  const holder = findOwnLease(lock, claim);
  if (holder) endLease(lock, holder, "released", step.now);
  const isReleased = lock.outcomes.get(claim.attempt) === "released";
  if (lock.waiters.length > 0) advance(step, lock);
  return isReleased;
}

/** Undoes an attempt that gave up: releases its lease, dequeues it, and rejects its delayed requests. */
export function cancel(step: Step, target: Target, claim: Claim): void {
  if (names(step).get(target.name)?.kind === "latch") return;
  // Create the lock if needed, to record the cancellation.
  const known = findLock(step, target.name);
  const lock = known && known.kind !== "unused" ? known : openLock(step, target);
  const holder = findOwnLease(lock, claim);
  if (holder) endLease(lock, holder, "released", step.now);
  leaveQueue(lock, claim.attempt);
  lock.cancelled.set(claim.attempt, step.now + KEEP_MS);
  lock.usedAt = step.now;
  advance(step, lock);
}

export interface Conversion {
  /** The lease's token before conversion. Converting issues a new token, so a delayed retry has no effect. */
  readonly fence: number;
  readonly mode: LeaseMode;
  readonly weight: number;
}

/** Atomically downgrades the writer to a reader, or upgrades the only reader to the writer. */
export function convert(step: Step, name: string, claim: Claim, conversion: Conversion): ConvertReply {
  const lock = readLock(step, name);
  expireLeases(lock, step.now);
  const holder = findOwnLease(lock, claim);
  const isOtherKind = holder && lock.kind !== "readwrite";
  const reply =
    holder && !isOtherKind ? convertLease(lock, holder, conversion, step.now) : ({ status: "lost" } as const);
  advance(step, lock);
  if (isOtherKind) throw kindMismatch(name, lock);
  return reply;
}

function convertLease(
  lock: Lock,
  holder: Holder,
  { fence, mode, weight }: Conversion,
  now: number,
): ConvertReply {
  if (holder.fence === fence) {
    const moreWeight = weight - holder.weight;
    if (moreWeight > 0 && !hasRoom(lock, moreWeight, lock.capacity, now)) return { status: "refused" };
    holder.mode = mode;
    holder.weight = weight;
    raiseFence(lock, holder, nextFence(lock, now));
  }
  const isConverted = holder.fence > fence && holder.mode === mode;
  if (!isConverted) return { status: "lost" };
  return { status: "converted", fence: holder.fence, remainingMs: holder.expiresAt - now };
}
