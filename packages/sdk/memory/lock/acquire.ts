import type { AcquireMode } from "../../core/commands/lease-commands.ts";
import type { AcquireAllReply, AcquireReply } from "../../core/commands/replies.ts";
import { type AttemptTerms, type Claim, mutex } from "../../core/commands/target.ts";
import { kindMismatch, type Step } from "../database.ts";
import {
  describeBusy,
  endLease,
  expireLeases,
  findHolder,
  freeAt,
  grant,
  hasRoom,
  prolong,
} from "./holders.ts";
import { type Holder, hasEnded, type Lock, openLock, type Request, saveLock } from "./lock.ts";
import { advance, findWaiter, joinQueue, leaveQueue, queueOf } from "./queue.ts";

/**
 * The one request of an attempt: it takes a free lock, joins the queue of a busy one, polls, and confirms a reservation.
 * Whenever it answers `granted`, the lease lasts for at least the whole `ttlMs` from now.
 */
export function acquire(step: Step, request: Request, mode: AcquireMode, maxWaiters: number): AcquireReply {
  const { now } = step;
  const { target, claim, terms } = request;
  const lock = openLock(step, target);
  const waiter = findWaiter(lock, claim.attempt);
  if (waiter) Object.assign(waiter, { askedAt: now, isSkipped: false });
  // Serve no waiter before a steal, which would evict it.
  if (mode === "barge-steal") expireLeases(lock, now);
  else advance(step, lock);

  const granted = (holder: Holder): AcquireReply => {
    advance(step, lock);
    saveLock(step, target.name, lock);
    const { fence, owner, expiresAt } = holder;
    return { status: "granted", fence, owner, remainingMs: expiresAt - now, serverNow: now };
  };

  const holder = findHolder(lock, claim.attempt);
  // A lease that was downgraded is no longer what its attempt asked for.
  if (holder && holder.weight >= target.weight) {
    prolong(holder, terms.ttlMs, now);
    return granted(holder);
  }
  if (holder || hasEnded(lock, claim.attempt, now)) {
    advance(step, lock);
    return { status: "ended" };
  }

  // Each caller is limited by the capacity that it passes, and by the latest resize.
  const capacity = lock.isResized ? Math.min(target.capacity, lock.capacity) : target.capacity;
  if (target.weight > capacity && !findWaiter(lock, claim.attempt)) throw kindMismatch(target.name, lock);

  if (mode === "barge-steal") {
    for (const robbed of lock.holders) endLease(lock, robbed, "broken");
    lock.closedUntil = 0;
  }
  const isFair = mode === "try" || mode === "wait";
  const hasTurn = !isFair || queueOf(lock).length === 0;
  if (hasTurn && hasRoom(lock, target.weight, capacity, now)) {
    leaveQueue(lock, claim.attempt);
    return granted(grant(lock, request, terms.ttlMs, now));
  }

  if (mode === "try" || mode === "barge-try") return busy("held", lock, queueOf(lock).length, now);
  return wait(step, lock, request, capacity, maxWaiters);
}

/** Joins the queue, or stays in it. */
function wait(step: Step, lock: Lock, request: Request, capacity: number, maxWaiters: number): AcquireReply {
  const { now } = step;
  const waiting = queueOf(lock).length;
  const known = findWaiter(lock, request.claim.attempt);
  if (!known && maxWaiters > 0 && waiting >= maxWaiters) return busy("full", lock, waiting, now);

  const waiter = known ?? joinQueue(lock, request, capacity, now);
  const position = queueOf(lock).indexOf(waiter) + 1;
  if (position === 1) waiter.pollsAt = freeAt(lock, now);
  saveLock(step, request.target.name, lock);
  return busy("queued", lock, position, now);
}

function busy(status: "held" | "full" | "queued", lock: Lock, place: number, now: number): AcquireReply {
  return { status, ...describeBusy(lock, now), place, serverNow: now };
}

/** Takes several mutexes if all are free and nobody waits for any; otherwise none. It never queues. */
export function acquireAll(
  step: Step,
  names: readonly string[],
  claim: Claim,
  terms: AttemptTerms,
): AcquireAllReply {
  const { now } = step;
  const locks = new Map<string, Lock>();
  let { owner } = claim;
  for (const name of names) {
    const lock = openLock(step, mutex(name));
    advance(step, lock);
    const holder = findHolder(lock, claim.attempt);
    if (hasEnded(lock, claim.attempt, now)) return { status: "ended" };
    if (!holder && !hasRoom(lock, 1, 1, now))
      return { status: "held", blocked: locks.size, ...describeBusy(lock, now), serverNow: now };
    // A repetition by another process continues the lease with its first owner.
    owner = holder?.owner ?? owner;
    locks.set(name, lock);
  }

  const holders = [...locks].map(([name, lock]) => {
    const request = { target: mutex(name), claim: { ...claim, owner }, terms };
    const holder = findHolder(lock, claim.attempt) ?? grant(lock, request, terms.ttlMs, now);
    prolong(holder, terms.ttlMs, now);
    advance(step, lock);
    saveLock(step, name, lock);
    return holder;
  });
  const remainingMs = Math.min(...holders.map(({ expiresAt }) => expiresAt - now));
  return { status: "granted", fences: holders.map(({ fence }) => fence), owner, remainingMs, serverNow: now };
}
