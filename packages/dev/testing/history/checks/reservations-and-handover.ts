import { type HistoryCheck, perLock, type ReportViolation } from "../check-types-and-reporter.ts";
import type { Operation, ServerState, ServerWaiter } from "../event-types.ts";
import type { LockHistory } from "../history.ts";
import { findFence } from "../operation-record.ts";
import { attemptKey, availableAt, type ServerHold } from "../server-hold-periods.ts";

/** An unconfirmed reservation lasts one claim window, which limits how long a dead waiter delays others. */
export const claimWindowCheck: HistoryCheck = perLock(
  ({ history, name, serverHolds, states }, checkOptions, report) => {
    for (const hold of serverHolds.all) {
      const { op, from } = hold;
      const record = history.operations.get(op);
      const claimMs = record?.invoked.claimMs ?? checkOptions.claimMs;
      // Skip `fair: false` calls. Even while queued, they can acquire a free lock directly, so their grant may not be a
      // reservation.
      if (!hold.fromQueue || !record?.fair || claimMs === undefined) continue;
      if (hold.firstState.requestedBy?.includes(op)) continue;
      // Skip the grant if the server lost data at any time since the client first got the lock. The server may then have
      // granted the lock again to a client that still holds and renews it.
      const firstGrantedAt = Math.min(record.granted?.at ?? from, from);
      if (history.faults.exclusion.overlap(firstGrantedAt, hold.to)) continue;
      const claimDeadline = from + claimMs + checkOptions.toleranceMs;
      // Assume the client claimed the lock if the history can't tell: the call has multiple locks or an unknown outcome.
      const mayHaveClaimed =
        record.names.length > 1 ||
        record.ended?.type === "unknown" ||
        // The client may have sent its request before it died.
        history.faults.downtime(record.client).overlap(from, claimDeadline) ||
        (record.granted !== undefined && (findFence(record, name) ?? hold.fence) === hold.fence);
      if (
        hold.initialExpiry > claimDeadline &&
        (hold.firstState.requestedBy || !mayBeByOwnRequest(states, from, op))
      )
        report`${from}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} until ${{ at: hold.initialExpiry }}, longer than the claim window of ${claimMs} ms`;
      else if (!mayHaveClaimed && hold.to > claimDeadline && !wasConfirmed(states, op, from, claimDeadline))
        report`${claimDeadline}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} and kept it until ${{ at: hold.to }}, longer than the claim window of ${claimMs} ms, though its client never claimed it`;
    }
  },
);

/** Whether a request from the operation arrived in that period, even if the response was lost. */
function wasConfirmed(states: readonly ServerState[], op: Operation, from: number, to: number): boolean {
  return states.some(({ at, requestedBy }) => at >= from && at <= to && requestedBy?.includes(op));
}

/**
 * Whether the operation may have acquired the lock with its own request, and so for the full TTL. This is needed only
 * for states that don't record `requestedBy`.
 */
function mayBeByOwnRequest(states: readonly ServerState[], at: number, op: Operation): boolean {
  const previousState = states.filter((state) => state.at < at).at(-1);
  // If the lock was free and this operation was first in the queue, only its own request can have acquired the lock.
  const wasFree = previousState?.holders.every(({ until }) => until < at) === true;
  if (wasFree && previousState?.queue[0]?.op === op) return true;
  // If the first waiter polls, it acquires the lock with its own request. The server waits for that request, but
  // eventually lets a later waiter go ahead.
  return (
    previousState?.queue[0]?.polls === true ||
    previousState?.aside?.some((waiter) => waiter.op === op) === true
  );
}

/**
 * Checks that a release atomically grants the lock to the next waiter. Only a `fair: false` client's release may leave
 * the lock free, and only until `passedMs` after that waiter was first bypassed.
 */
export const atomicHandoverCheck: HistoryCheck = perLock(
  ({ history, name, states, serverHolds }, checkOptions, report) => {
    const { handsOn, passedMs = 0, toleranceMs } = checkOptions;
    if (!handsOn) return;
    const removalTimes = new Set(serverHolds.all.map(({ removedAt }) => removedAt));
    let previousState: ServerState | undefined;
    let bypassedWaiter: { readonly op: string; readonly since: number } | undefined;
    for (const state of states) {
      const { at } = state;
      const [holder] = previousState?.holders ?? [];
      // A script may serve only a limited number of waiters. The `stalls` check covers those still queued.
      const grantedMultipleWaiters = (previousState?.queue.length ?? 0) - state.queue.length > 1;
      previousState = state;
      const firstWaiter = state.queue[0] && history.operations.get(state.queue[0].op);
      if (bypassedWaiter && bypassedWaiter.op !== firstWaiter?.op) bypassedWaiter = undefined;
      if (state.queue[0]?.polls || grantedMultipleWaiters) continue;
      if (!firstWaiter || !removalTimes.has(at) || availableAt(state, firstWaiter.weight) > at) continue;
      if (history.faults.exclusion.overlap(at, at)) continue;
      if (holder && history.operations.get(holder.op)?.fair === false) {
        bypassedWaiter ??= { op: firstWaiter.op, since: at };
        if (at - bypassedWaiter.since < passedMs + (passedMs && toleranceMs)) continue;
      }
      report`${at}: ${{ name }} was released at ${{ at }} and not granted to the first waiter, ${{ op: firstWaiter.op }}`;
    }
  },
);

/** The client's clock may be slower by this factor. */
const SLOW_CLOCK_FACTOR = 1.02;

/** A queue entry is valid only while its operation waits, and respects the operation's `maxWaiters`. */
export const queueEntriesCheck: HistoryCheck = perLock((lock, checkOptions, report) => {
  const { toleranceMs, placesEnd, remembered = Number.POSITIVE_INFINITY } = checkOptions;
  const { history, serverHolds } = lock;
  const joinTimeByAttempt = checkAndListJoinTimes(lock, report);
  for (const hold of placesEnd ? serverHolds.all : []) {
    const { waitMs, claimMs, ttlMs = 0 } = history.operations.get(hold.op)?.invoked ?? {};
    const joinedAt = joinTimeByAttempt.get(attemptKey(hold));
    if (!hold.fromQueue || waitMs === undefined || claimMs === undefined || joinedAt === undefined) continue;
    // Check only grants that are clearly reservations. Any other grant may have come from the waiter's own request,
    // which can acquire a free lock at the very end of the wait.
    if (ttlMs <= claimMs || hold.initialExpiry > hold.from + claimMs + toleranceMs) continue;
    if (
      hold.from <= joinedAt + waitMs * SLOW_CLOCK_FACTOR + toleranceMs ||
      history.faults.order.overlap(joinedAt, hold.from)
    )
      continue;
    // After `remembered` later grants, the server treats a duplicate of an old request as a new one.
    const [firstHold] = serverHolds.of(hold.op);
    if (firstHold && serverHolds.countEndedBetween(firstHold.to, hold.from) > remembered) continue;
    if (
      isByOwnLateRequest(lock, hold) ||
      hasRejoined(lock, hold, hold.from - waitMs * SLOW_CLOCK_FACTOR - toleranceMs)
    )
      continue;
    report`${hold.from}: ${{ op: hold.op }} was granted ${{ name: lock.name }} at ${{ at: hold.from }} though it had joined the queue at ${{ at: joinedAt }} with a maximum wait of ${waitMs} ms`;
  }
});

/** Whether a request sent during the wait arrived after the call ended and acquired the lock. */
function isByOwnLateRequest({ history }: LockHistory, { op, from, firstState }: ServerHold): boolean {
  const endedAt = history.operations.get(op)?.ended?.at ?? Number.POSITIVE_INFINITY;
  return endedAt <= from && firstState.requestedBy?.includes(op) === true;
}

/** Whether the expired entry was dropped and a late duplicate request rejoined the queue after `since`. */
function hasRejoined({ states }: LockHistory, hold: ServerHold, since: number): boolean {
  const isWaiting = ({ queue, aside = [] }: ServerState) =>
    [...queue, ...aside].some((waiter) => attemptKey(waiter) === attemptKey(hold));
  // Find earlier states by index rather than by time, because a server resuming from a freeze runs many requests at the
  // same timestamp.
  const earlierStates = states.slice(0, states.indexOf(hold.firstState));
  const rejoinState = earlierStates[earlierStates.findLastIndex((state) => !isWaiting(state)) + 1];
  return rejoinState !== undefined && rejoinState.at >= since;
}

function checkAndListJoinTimes(
  { history, name, states }: LockHistory,
  report: ReportViolation,
): Map<string, number> {
  const joinTimeByAttempt = new Map<string, number>();
  // New waiters are at the end.
  for (const { at, queue } of states)
    for (let position = queue.length - 1; position >= 0; position--) {
      const waiter = queue[position] as ServerWaiter;
      if (joinTimeByAttempt.has(attemptKey(waiter))) break;
      joinTimeByAttempt.set(attemptKey(waiter), at);
      const maxWaiters = history.operations.get(waiter.op)?.invoked.maxWaiters;
      if (maxWaiters === undefined || position < maxWaiters) continue;
      report`${at}: ${{ op: waiter.op }} joined the queue for ${{ name }} behind ${position} others, though its maxWaiters allows at most ${maxWaiters - 1} ahead of it`;
    }
  return joinTimeByAttempt;
}

/** Without a fault, a waiting client learns of its grant before its claim window ends. */
export const wakeUpsCheck: HistoryCheck = perLock(({ history, name, serverHolds }, checkOptions, report) => {
  const { promptMs, aftermathMs = 0, claimMs: defaultClaimMs, toleranceMs } = checkOptions;
  if (promptMs === undefined) return;
  for (const { op, fence, from, to, fromQueue, lastState } of serverHolds.all) {
    const record = history.operations.get(op);
    const { claimMs = defaultClaimMs, ttlMs = claimMs } = record?.invoked ?? {};
    if (!fromQueue || !record || claimMs === undefined || ttlMs === undefined) continue;
    const windowMs = Math.min(claimMs, ttlMs);
    if (windowMs < promptMs) continue;
    const deadline = from + windowMs + toleranceMs;
    const { client, granted, ended } = record;
    // The client already acquired the lock. A late duplicate created this queue entry.
    if (granted && granted.at < from) continue;
    // Count a lease as confirmed if it was ever extended past `deadline`, even if it ended before `deadline`. It can
    // end that early because a call for multiple locks may release it immediately after losing another lock.
    const isConfirmed =
      to > deadline || lastState.holders.some((holder) => holder.op === op && holder.until > deadline);
    const clientKnowsOfGrant =
      isConfirmed || (granted && granted.at <= deadline && (findFence(record, name) ?? fence) === fence);
    // Locks acquired together get a common token, so the client may report a greater token than this grant's.
    const hasRaisedFence = serverHolds.of(op).some(({ previousHold }) => previousHold?.from === from);
    if (clientKnowsOfGrant || hasRaisedFence || deadline > history.lastAt || (ended && ended.at <= deadline))
      continue;
    if (
      history.faults.wasAffected(client, from, deadline, aftermathMs) ||
      history.faults.missingMessages(client).overlap(from, deadline)
    )
      continue;
    report`${deadline}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} but had not found out by ${{ at: deadline }}`;
  }
});
