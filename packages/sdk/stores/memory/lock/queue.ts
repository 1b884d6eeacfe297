import { type CommandContext, hasSubscriber, publish } from "../database/database.ts";
import { expireLeases, freeAt, grant, hasCapacity } from "./holders.ts";
import type { Lock, LockRequest, Waiter } from "./lock.ts";

// The store has no timers. The next command on a lock removes expired leases and serves the waiters.

/** How long a skipped waiter keeps its place after its last request. Live waiters poll more often than this. */
const SKIPPED_WAITER_TTL_MS = 120_000;

/**
 * Brings a lock up to date. Commands call this before reading a lock and after changing it. `caller` is the waiter that
 * sent the current request. It learns the outcome from the response, so it isn't notified.
 */
export function advanceLockState(context: CommandContext, lock: Lock, caller?: Waiter): void {
  pruneStaleEntries(lock, context.now);
  const expired = expireLeases(lock, context.now);
  if (expired.some((holder) => holder.isReserved)) skipAbsentWaiters(context, lock, caller);
  serveWaiters(context, lock, caller);
  notifyWatchers(context, lock, caller);
}

export function listQueue(lock: Lock): Waiter[] {
  return lock.waiters.filter((waiter) => !waiter.isSkipped);
}

export function findWaiter(lock: Lock, attempt: string): Waiter | undefined {
  return lock.waiters.find((waiter) => waiter.claim.attempt === attempt);
}

export function joinQueue(lock: Lock, request: LockRequest, capacity: number, now: number): Waiter {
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
export function isAbsent(context: CommandContext, waiter: Waiter): boolean {
  return !isListening(context, waiter) && context.now - waiter.askedAt >= waiter.terms.claimMs;
}

function isListening(context: CommandContext, { terms }: Waiter): boolean {
  return terms.channel !== undefined && hasSubscriber(context, terms.channel);
}

/**
 * Removes old entries for skipped waiters and canceled attempts. They would otherwise pile up, because a lock in
 * constant use never expires.
 */
function pruneStaleEntries(lock: Lock, now: number): void {
  lock.waiters = lock.waiters.filter(
    ({ isSkipped, askedAt }) => !isSkipped || now - askedAt <= SKIPPED_WAITER_TTL_MS,
  );
  lock.cancelled = new Map([...lock.cancelled].filter(([, until]) => until > now));
}

/** Serves waiters in FIFO order while there's capacity. A waiter that doesn't fit blocks those behind it. */
function serveWaiters(context: CommandContext, lock: Lock, caller: Waiter | undefined): void {
  for (const waiter of listQueue(lock)) {
    const { target, claim, terms } = waiter;
    if (hasTimedOut(waiter, context.now) && waiter !== caller) {
      leaveQueue(lock, claim.attempt);
    } else if (target.weight > waiter.capacity) {
      // After a resize, this waiter can never fit. It finds out on its next poll.
      leaveQueue(lock, claim.attempt);
      notify(context, waiter, "first", 0);
    } else if (hasCapacity(lock, target.weight, waiter.capacity, context.now)) {
      // The waiter may be dead, so reserve the lock for only one claim window. The waiter confirms the reservation by
      // sending another `acquire`.
      const leaseMs = Math.min(terms.ttlMs, terms.claimMs);
      leaveQueue(lock, claim.attempt);
      const holder = grant(lock, waiter, leaseMs, context.now);
      holder.isReserved = true;
      if (waiter !== caller) notify(context, waiter, "granted", holder.fence, context.now, leaseMs);
    } else {
      return;
    }
  }
}

/**
 * Skips the absent waiters at the front of the queue. Waiters often die together, and each dead one would otherwise
 * block the lock for a full claim window.
 */
function skipAbsentWaiters(context: CommandContext, lock: Lock, caller: Waiter | undefined): void {
  for (const waiter of listQueue(lock)) {
    if (waiter === caller) return;
    if (hasTimedOut(waiter, context.now)) continue;
    if (!isAbsent(context, waiter)) return;
    waiter.isSkipped = true;
  }
}

/**
 * Tells the first waiter to poll when the lease expires, because a dead holder never releases the lock. If the first
 * waiter isn't subscribed, it might be dead too. In that case, the first subscribed waiter is also told to poll as a
 * backup, in a message marked `deputy`.
 */
function notifyWatchers(context: CommandContext, lock: Lock, caller: Waiter | undefined): void {
  const [first, ...others] = listQueue(lock);
  const pollsAt = freeAt(lock, context.now);
  if (!first || first.pollsAt === pollsAt) return;
  first.pollsAt = pollsAt;
  if (first === caller) return;
  notify(context, first, "first", pollsAt - context.now);
  const backup = isListening(context, first)
    ? undefined
    : others.find((waiter) => isListening(context, waiter));
  if (backup) notify(context, backup, "first", pollsAt - context.now, "deputy");
}

function notify(
  context: CommandContext,
  { terms }: Waiter,
  type: "granted" | "first",
  ...fields: (number | string)[]
): void {
  if (terms.channel !== undefined) publish(context, terms.channel, [type, terms.nonce, ...fields].join(" "));
}
