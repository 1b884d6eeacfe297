import { hasSubscriber, publish, type Step } from "../database.ts";
import { expireLeases, freeAt, grant, hasRoom } from "./holders.ts";
import type { Lock, Request, Waiter } from "./lock.ts";

// The queue, and the handover. A store has no timers: a lease expires when the next command finds it over, and that
// command also serves the waiters.

/** Brings a lock up to date. Commands call it before they look at a lock, and after they have changed it. */
export function advance(step: Step, lock: Lock): void {
  const expired = expireLeases(lock, step.now);
  if (expired.some((holder) => holder.isReserved)) skipAbsentWaiters(step, lock);
  serveWaiters(step, lock);
  tellFirstWaiter(step, lock);
}

/** The waiters in the order in which they are served. */
export function queueOf(lock: Lock): Waiter[] {
  return lock.waiters.filter((waiter) => !waiter.isSkipped);
}

export function findWaiter(lock: Lock, attempt: string): Waiter | undefined {
  return lock.waiters.find((waiter) => waiter.claim.attempt === attempt);
}

export function joinQueue(lock: Lock, request: Request, capacity: number, now: number): Waiter {
  const waiter = { ...request, capacity, since: now, askedAt: now, isSkipped: false, pollsAt: undefined };
  lock.waiters.push(waiter);
  return waiter;
}

export function leaveQueue(lock: Lock, attempt: string): void {
  lock.waiters = lock.waiters.filter((waiter) => waiter.claim.attempt !== attempt);
}

/** First come, first served, while there is room. A waiter that does not fit blocks those behind it. */
function serveWaiters(step: Step, lock: Lock): void {
  for (const waiter of queueOf(lock)) {
    if (lock.closedUntil > step.now) return;
    const { target, claim, terms } = waiter;
    if (terms.placeMs > 0 && waiter.since + terms.placeMs < step.now) {
      // Its wait is over.
      leaveQueue(lock, claim.attempt);
    } else if (target.weight > waiter.capacity) {
      // After a resize it will never fit. It learns that when it asks.
      leaveQueue(lock, claim.attempt);
      notify(step, waiter, "first", 0);
    } else if (hasRoom(lock, target.weight, waiter.capacity, step.now)) {
      reserve(step, lock, waiter);
    } else {
      return;
    }
  }
}

/**
 * Grants the lock to a waiter for one claim window only, since it may be dead. A live waiter confirms the reservation
 * with another `acquire`, and then has the whole lease.
 */
function reserve(step: Step, lock: Lock, waiter: Waiter): void {
  const leaseMs = Math.min(waiter.terms.ttlMs, waiter.terms.claimMs);
  leaveQueue(lock, waiter.claim.attempt);
  const holder = grant(lock, waiter, leaseMs, step.now);
  holder.isReserved = true;
  notify(step, waiter, "granted", holder.fence, step.now, leaseMs);
}

/**
 * Waiters often die together. After one has missed its reservation, skip all that show no sign of life, so that they do
 * not cost a claim window each. A live waiter is subscribed, or polls several times in a claim window.
 */
function skipAbsentWaiters(step: Step, lock: Lock): void {
  for (const waiter of lock.waiters) {
    const { channel, claimMs } = waiter.terms;
    const isSubscribed = channel !== undefined && hasSubscriber(step, channel);
    if (!isSubscribed && step.now - waiter.askedAt >= claimMs) waiter.isSkipped = true;
  }
}

/** If a holder dies, nobody releases its lease. So the first waiter polls when that lease ends. */
function tellFirstWaiter(step: Step, lock: Lock): void {
  const [first] = queueOf(lock);
  const pollsAt = freeAt(lock, step.now);
  if (!first || first.pollsAt === pollsAt) return;
  first.pollsAt = pollsAt;
  notify(step, first, "first", pollsAt - step.now);
}

function notify(step: Step, { terms }: Waiter, type: "granted" | "first", ...numbers: number[]): void {
  if (terms.channel !== undefined) publish(step, terms.channel, [type, terms.nonce, ...numbers].join(" "));
}
