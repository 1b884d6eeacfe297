import type { InspectReply } from "@holdfast/sdk/commands";
import type { LockSnapshot } from "./lock-snapshot.ts";

/** How many of the longest queues to inspect. Each inspection costs a few commands. */
const MAX_LONGEST_QUEUES = 50;
/**
 * A queue that isn't among the longest is inspected once its first waiter has waited this long, which is the minimum
 * alert threshold.
 */
const OLD_QUEUE_AGE_MS = 60_000;
const MAX_OLD_QUEUES = 500;

/** A killed process stays queued until it reaches the front, and only inspecting the lock reveals that it's dead. */
export function withLiveWaiters(
  lock: LockSnapshot,
  { waiters, waiting, serverNow }: InspectReply,
): LockSnapshot {
  const liveWaiters = waiters.filter(({ gone }) => !gone);
  // If all inspected waiters are dead, assume that the rest of the queue is alive. Use the last inspected waiter's join
  // time, because the waiters behind it can't have joined any earlier.
  const firstWaiter = liveWaiters[0] ?? (waiting > waiters.length ? waiters.at(-1) : undefined);
  const waitingSince = firstWaiter && firstWaiter.since + Date.now() - serverNow;
  return {
    ...lock,
    waiting,
    waitingSince,
    joinedAt: firstWaiter?.since,
    gone: waiters.length - liveWaiters.length,
  };
}

export function chooseQueuesToInspect(locks: readonly LockSnapshot[]): LockSnapshot[] {
  const locksWithWaiters = locks.filter(({ waiting }) => waiting > 0).sort((a, b) => b.waiting - a.waiting);
  const waitStartOf = ({ waitingSince = Number.POSITIVE_INFINITY }: LockSnapshot) => waitingSince;
  const oldQueues = locksWithWaiters
    .slice(MAX_LONGEST_QUEUES)
    .filter((lock) => Date.now() - waitStartOf(lock) >= OLD_QUEUE_AGE_MS)
    .sort((a, b) => waitStartOf(a) - waitStartOf(b));
  return [...locksWithWaiters.slice(0, MAX_LONGEST_QUEUES), ...oldQueues.slice(0, MAX_OLD_QUEUES)];
}

/** Counts uninspected queues, whose waiters are all assumed alive. */
export function countUncheckedQueues(locks: readonly LockSnapshot[]): number {
  return locks.filter(({ waiting, gone }) => waiting > 0 && gone === undefined).length;
}
