import { hasSubscriber, publish, type Step } from "../database/database.ts";
import { expireLeases, freeAt, grant, hasRoom } from "./holders.ts";
import type { Lock, Request, Waiter } from "./lock.ts";

// The store has no timers. The next command on a lock removes expired leases and serves the waiters.

/** How long a skipped waiter keeps its place after its last request. Live waiters poll more often than this. */
const SKIPPED_MS = 120_000;

/**
 * Brings a lock up to date. Commands call this before reading a lock and after changing it. `caller` is the waiter that
 * sent the current request. It learns the outcome from the response, so it isn't notified.
 */
export function advance(step: Step, lock: Lock, caller?: Waiter): void {
  forgetDeparted(lock, step.now);
  const expired = expireLeases(lock, step.now);
  if (expired.some((holder) => holder.isReserved)) skipAbsentWaiters(step, lock, caller);
  serveWaiters(step, lock, caller);
  tellWatchers(step, lock, caller);
}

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

export function hasTimedOut({ since, terms }: Waiter, now: number): boolean {
  return terms.placeMs > 0 && since + terms.placeMs < now;
}

/**
 * Whether the waiter appears to be gone. A live waiter either has an open stream or polls several times per claim
 * window.
 */
export function isAbsent(step: Step, waiter: Waiter): boolean {
  return !isListening(step, waiter) && step.now - waiter.askedAt >= waiter.terms.claimMs;
}

function isListening(step: Step, { terms }: Waiter): boolean {
  return terms.channel !== undefined && hasSubscriber(step, terms.channel);
}

/**
 * Removes old entries for skipped waiters and canceled attempts. They would otherwise pile up, because a lock in
 * constant use never expires.
 */
function forgetDeparted(lock: Lock, now: number): void {
  lock.waiters = lock.waiters.filter(({ isSkipped, askedAt }) => !isSkipped || now - askedAt <= SKIPPED_MS);
  lock.cancelled = new Map([...lock.cancelled].filter(([, until]) => until > now));
}

/** Serves waiters in FIFO order while there's capacity. A waiter that doesn't fit blocks those behind it. */
function serveWaiters(step: Step, lock: Lock, caller: Waiter | undefined): void {
  for (const waiter of listQueue(lock)) {
    const { target, claim, terms } = waiter;
    if (hasTimedOut(waiter, step.now) && waiter !== caller) {
      leaveQueue(lock, claim.attempt);
    } else if (target.weight > waiter.capacity) {
      // After a resize, this waiter can never fit. It finds out on its next poll.
      leaveQueue(lock, claim.attempt);
      notify(step, waiter, "first", 0);
    } else if (hasRoom(lock, target.weight, waiter.capacity, step.now)) {
      // The waiter may be dead, so reserve the lock for only one claim window. The waiter confirms the reservation by
      // sending another `acquire`.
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

/**
 * Skips the absent waiters at the front of the queue. Waiters often die together, and each dead one would otherwise
 * block the lock for a full claim window.
 */
function skipAbsentWaiters(step: Step, lock: Lock, caller: Waiter | undefined): void {
  for (const waiter of listQueue(lock)) {
    if (waiter === caller) return;
    if (hasTimedOut(waiter, step.now)) continue;
    if (!isAbsent(step, waiter)) return;
    waiter.isSkipped = true;
  }
}

/**
 * Tells the first waiter to poll when the lease expires, because a dead holder never releases the lock. If the first
 * waiter isn't subscribed, it might be dead too. In that case, the first subscribed waiter is also told to poll as a
 * backup, in a message marked `deputy`.
 */
function tellWatchers(step: Step, lock: Lock, caller: Waiter | undefined): void {
  const [first, ...others] = listQueue(lock);
  const pollsAt = freeAt(lock, step.now);
  if (!first || first.pollsAt === pollsAt) return;
  first.pollsAt = pollsAt;
  if (first === caller) return;
  notify(step, first, "first", pollsAt - step.now);
  const backup = isListening(step, first) ? undefined : others.find((waiter) => isListening(step, waiter));
  if (backup) notify(step, backup, "first", pollsAt - step.now, "deputy");
}

function notify(
  step: Step,
  { terms }: Waiter,
  type: "granted" | "first",
  ...fields: (number | string)[]
): void {
  if (terms.channel !== undefined) publish(step, terms.channel, [type, terms.nonce, ...fields].join(" "));
}
