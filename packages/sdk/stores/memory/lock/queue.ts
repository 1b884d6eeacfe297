import { hasSubscriber, publish, type Step } from "../database/database.ts";
import { expireLeases, freeAt, grant, hasRoom } from "./holders.ts";
import type { Lock, Request, Waiter } from "./lock.ts";

// The queue, and the handover. A store has no timers: a lease expires when the next command finds it over, and that
// command also serves the waiters.

/** How long a skipped waiter keeps its place after its latest request. A live one asks more often. */
const SKIPPED_MS = 120_000;

/**
 * Brings a lock up to date. Commands call it before they look at a lock, and after they have changed it. `caller` is the
 * waiter whose request this is: it learns from its reply what others learn from a notification.
 */
export function advance(step: Step, lock: Lock, caller?: Waiter): void {
  forgetDeparted(lock, step.now);
  const expired = expireLeases(lock, step.now);
  if (expired.some((holder) => holder.isReserved)) skipAbsentWaiters(step, lock, caller);
  serveWaiters(step, lock, caller);
  tellWatchers(step, lock, caller);
}

/** The waiters in the order in which they are served. */
export function listQueue(lock: Lock): Waiter[] {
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

/** Whether the waiter's `waitMs` is over, although it has not left the queue. */
export function hasTimedOut({ since, terms }: Waiter, now: number): boolean {
  return terms.placeMs > 0 && since + terms.placeMs < now;
}

/** A live waiter has an open stream. Or it has none, and then asks several times in a claim window. */
export function isAbsent(step: Step, waiter: Waiter): boolean {
  return !isListening(step, waiter) && step.now - waiter.askedAt >= waiter.terms.claimMs;
}

function isListening(step: Step, { terms }: Waiter): boolean {
  return terms.channel !== undefined && hasSubscriber(step, terms.channel);
}

/** A lock that is always in use never expires, and would grow with each waiter that has died or given up. */
function forgetDeparted(lock: Lock, now: number): void {
  lock.waiters = lock.waiters.filter(({ isSkipped, askedAt }) => !isSkipped || now - askedAt <= SKIPPED_MS);
  lock.cancelled = new Map([...lock.cancelled].filter(([, until]) => until > now));
}

/** First come, first served, while there is room. A waiter that does not fit blocks those behind it. */
function serveWaiters(step: Step, lock: Lock, caller: Waiter | undefined): void {
  for (const waiter of listQueue(lock)) {
    const { target, claim, terms } = waiter;
    if (hasTimedOut(waiter, step.now) && waiter !== caller) {
      leaveQueue(lock, claim.attempt);
    } else if (target.weight > waiter.capacity) {
      // After a resize it will never fit. It learns that when it asks.
      leaveQueue(lock, claim.attempt);
      notify(step, waiter, "first", 0);
    } else if (hasRoom(lock, target.weight, waiter.capacity, step.now)) {
      // It may be dead, so it gets the lock for one claim window only. It confirms this with another `acquire`.
      const leaseMs = Math.min(terms.ttlMs, terms.claimMs);
      leaveQueue(lock, claim.attempt);
      const holder = grant(lock, waiter, leaseMs, step.now);
      holder.isReserved = true;
      if (waiter !== caller) notify(step, waiter, "granted", holder.fence, step.now, leaseMs);
    } else {
      return;
    }
  }
}

/** Waiters often die together. After one has missed its reservation, the others must not cost a claim window each. */
function skipAbsentWaiters(step: Step, lock: Lock, caller: Waiter | undefined): void {
  for (const waiter of listQueue(lock)) {
    if (waiter === caller) return;
    if (hasTimedOut(waiter, step.now)) continue;
    if (!isAbsent(step, waiter)) return;
    waiter.isSkipped = true;
  }
}

/**
 * If a holder dies, nobody releases its lease. So the first waiter polls when that lease ends. If it may be dead too, so
 * does a deputy: the first one that listens.
 */
function tellWatchers(step: Step, lock: Lock, caller: Waiter | undefined): void {
  const [first, ...others] = listQueue(lock);
  const pollsAt = freeAt(lock, step.now);
  if (!first || first.pollsAt === pollsAt) return;
  first.pollsAt = pollsAt;
  if (first === caller) return;
  notify(step, first, "first", pollsAt - step.now);
  const deputy = isListening(step, first) ? undefined : others.find((waiter) => isListening(step, waiter));
  if (deputy) notify(step, deputy, "first", pollsAt - step.now, "deputy");
}

function notify(
  step: Step,
  { terms }: Waiter,
  type: "granted" | "first",
  ...fields: (number | string)[]
): void {
  if (terms.channel !== undefined) publish(step, terms.channel, [type, terms.nonce, ...fields].join(" "));
}
