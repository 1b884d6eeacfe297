import type { AcquireMode } from "../../../core/commands/lease-commands.ts";
import type { AcquireReply } from "../../../core/commands/replies.ts";
import type { Step } from "../database/database.ts";
import { kindMismatch } from "../database/names.ts";
import { describeBusy, endLease, expireLeases, findHolder, grant, hasRoom, prolong } from "./holders.ts";
import { type Holder, hasEnded, type Lock, openLock, type Request } from "./lock.ts";
import { advance, findWaiter, joinQueue, leaveQueue, listQueue } from "./queue.ts";

/**
 * The one request of an attempt: it takes a free lock, joins the queue of a busy one, polls, and confirms a reservation.
 * Whenever it answers `granted`, the lease lasts for at least the whole `ttlMs` from now.
 */
export function acquire(step: Step, request: Request, mode: AcquireMode, maxWaiters: number): AcquireReply {
  const lock = openLock(step, request.target);
  const caller = () => findWaiter(lock, request.claim.attempt);
  // Serve no waiter before a steal, which would evict it.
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

  // Each caller is limited by the capacity that it passes, and by the latest resize.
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
  // A skipped waiter that has returned to the front may fit where the waiter behind it does not.
  if (position === 1 && hasRoom(lock, target.weight, waiter.capacity, now)) return take(lock, request, now);
  return busy("queued", lock, position, now);
}

function take(lock: Lock, request: Request, now: number): AcquireReply {
  leaveQueue(lock, request.claim.attempt);
  return granted(grant(lock, request, request.terms.ttlMs, now), now);
}

/** The attempt holds the lock already: by a reservation, or because this request is a repetition. */
function confirm(holder: Holder, { target, terms }: Request, now: number): AcquireReply {
  // A lease that was downgraded is no longer what its attempt asked for.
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
