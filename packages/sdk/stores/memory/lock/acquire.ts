import type { AcquireMode } from "../../../core/commands/lease-commands.ts";
import type { AcquireReply } from "../../../core/commands/replies.ts";
import type { Step } from "../database/database.ts";
import { kindMismatch } from "../database/names.ts";
import { describeBusy, endLease, expireLeases, findHolder, grant, hasRoom, prolong } from "./holders.ts";
import { type Holder, hasEnded, type Lock, openLock, type Request } from "./lock.ts";
import { advance, findWaiter, joinQueue, leaveQueue, listQueue } from "./queue.ts";

/**
 * Handles every stage of an attempt: acquiring a free lock, queuing for a held one, polling, and confirming a
 * reservation. After a `granted` reply, the lease lasts at least `ttlMs` from now.
 */
export function acquire(step: Step, request: Request, mode: AcquireMode, maxWaiters: number): AcquireReply {
  const lock = openLock(step, request.target);
  const caller = () => findWaiter(lock, request.claim.attempt);
  // Don't serve waiters before a steal, which would immediately revoke their new leases.
  if (mode === "barge-steal") expireLeases(lock, step.now);
  else advance(step, lock, caller());
  const reply = decide(lock, request, mode, maxWaiters, step.now);
  advance(step, lock, caller());
  return reply;
}

function decide(
  lock: Lock,
  request: Request,
  mode: AcquireMode,
  maxWaiters: number,
  now: number,
): AcquireReply {
  const { target, claim } = request;
  const holder = findHolder(lock, claim.attempt);
  if (holder) return confirm(holder, request, now);
  if (hasEnded(lock, claim.attempt, now)) return { status: "ended" };

  // Each caller is limited by both the capacity it passes and the latest resize.
  const capacity = lock.isResized ? Math.min(target.capacity, lock.capacity) : target.capacity;
  if (target.weight > capacity) throw kindMismatch(target.name, lock);

  if (mode === "barge-steal") {
    for (const robbed of lock.holders) endLease(lock, robbed, "broken", now);
    lock.closedUntil = 0;
  }
  const waiting = listQueue(lock).length;
  const isFair = mode === "try" || mode === "wait";
  const hasTurn = !isFair || waiting === 0;
  if (hasTurn && hasRoom(lock, target.weight, capacity, now)) return take(lock, request, now);

  if (mode === "try" || mode === "barge-try") return busy("held", lock, waiting, now);
  const known = findWaiter(lock, claim.attempt);
  if (!known && maxWaiters > 0 && waiting >= maxWaiters) return busy("full", lock, waiting, now);
  const waiter = known ?? joinQueue(lock, request, capacity, now);
  waiter.askedAt = now;
  waiter.isSkipped = false;
  const position = listQueue(lock).indexOf(waiter) + 1;
  // A skipped waiter regains its place when it polls again, so it may now be at the front. The free capacity may be
  // enough for this waiter even if it wasn't enough for the one behind it, so check for room.
  if (position === 1 && hasRoom(lock, target.weight, waiter.capacity, now)) return take(lock, request, now);
  return busy("queued", lock, position, now);
}

function take(lock: Lock, request: Request, now: number): AcquireReply {
  leaveQueue(lock, request.claim.attempt);
  return granted(grant(lock, request, request.terms.ttlMs, now), now);
}

/** Handles an attempt that already holds the lock, through a reservation or because this is a retry. */
function confirm(holder: Holder, { target, terms }: Request, now: number): AcquireReply {
  // A downgraded lease no longer matches what the attempt requested.
  if (holder.weight < target.weight) return { status: "ended" };
  prolong(holder, terms.ttlMs, now);
  return granted(holder, now);
}

function granted({ fence, owner, expiresAt }: Holder, now: number): AcquireReply {
  return { status: "granted", fence, owner, remainingMs: expiresAt - now, serverNow: now };
}

function busy(status: "held" | "full" | "queued", lock: Lock, place: number, now: number): AcquireReply {
  return { status, ...describeBusy(lock, now), place, serverNow: now };
}
