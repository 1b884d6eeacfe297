import { checkEachLock, type HistoryCheck, type ReportViolation } from "../check-types-and-reporter.ts";
import type { Operation, ServerState, ServerWaiter } from "../event-types.ts";
import type { LockHistory } from "../history.ts";
import { findFence } from "../operation-record.ts";
import { attemptKey, availableAt, type ServerHold } from "../server-hold-periods.ts";

/** An unconfirmed reservation lasts one claim window, which limits how long a dead waiter delays others. */
export const claimWindowCheck: HistoryCheck = checkEachLock(
  ({ history, name, serverHolds, states }, checkOptions, report) => {
    for (const serverHold of serverHolds.all) {
      const { op, from } = serverHold;
      const opRecord = history.operations.get(op);
      const claimMs = opRecord?.invoked.claimMs ?? checkOptions.claimMs;
      // Skip `fair: false` calls. Even while queued, they can acquire a free lock directly, so their grant may not be a
      // reservation.
      if (!serverHold.fromQueue || !opRecord?.fair || claimMs === undefined) continue;
      if (serverHold.firstState.requestedBy?.includes(op)) continue;
      // Skip the grant if the server lost data at any time since the client first got the lock. The server may then have
      // granted the lock again to a client that still holds and renews it.
      const firstGrantedAt = Math.min(opRecord.granted?.at ?? from, from);
      if (history.faults.exclusion.overlap(firstGrantedAt, serverHold.to)) continue;
      const claimDeadline = from + claimMs + checkOptions.toleranceMs;
      // Assume the client claimed the lock if the history can't tell: the call has multiple locks or an unknown outcome.
      const mayHaveClaimed =
        opRecord.names.length > 1 ||
        opRecord.ended?.type === "unknown" ||
        // The client may have sent its request before it died.
        history.faults.downtime(opRecord.client).overlap(from, claimDeadline) ||
        (opRecord.granted !== undefined &&
          (findFence(opRecord, name) ?? serverHold.fence) === serverHold.fence);
      if (
        serverHold.initialExpiry > claimDeadline &&
        (serverHold.firstState.requestedBy || !mayHaveAcquiredDirectly(states, from, op))
      )
        report`${from}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} until ${{ at: serverHold.initialExpiry }}, longer than the claim window of ${claimMs} ms`;
      else if (
        !mayHaveClaimed &&
        serverHold.to > claimDeadline &&
        !wasConfirmed(states, op, from, claimDeadline)
      )
        report`${claimDeadline}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} and kept it until ${{ at: serverHold.to }}, longer than the claim window of ${claimMs} ms, though its client never claimed it`;
    }
  },
);

/** Whether a request from the operation arrived in that period, even if the response was lost. */
function wasConfirmed(
  serverStates: readonly ServerState[],
  op: Operation,
  periodStart: number,
  periodEnd: number,
): boolean {
  return serverStates.some(
    ({ at, requestedBy }) => at >= periodStart && at <= periodEnd && requestedBy?.includes(op),
  );
}

/**
 * Whether the operation may have acquired the lock with its own request, and so for the full TTL. This is needed only
 * for states that don't record `requestedBy`.
 */
function mayHaveAcquiredDirectly(
  serverStates: readonly ServerState[],
  grantedAt: number,
  op: Operation,
): boolean {
  const previousState = serverStates.filter((serverState) => serverState.at < grantedAt).at(-1);
  // If the lock was free and this operation was first in the queue, only its own request can have acquired the lock.
  const wasFree = previousState?.holders.every(({ until }) => until < grantedAt) === true;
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
export const atomicHandoverCheck: HistoryCheck = checkEachLock(
  ({ history, name, states, serverHolds }, checkOptions, report) => {
    const { handsOn, passedMs = 0, toleranceMs } = checkOptions;
    if (!handsOn) return;
    const removalTimes = new Set(serverHolds.all.map(({ removedAt }) => removedAt));
    let previousState: ServerState | undefined;
    let bypassedWaiter: { readonly op: string; readonly since: number } | undefined;
    for (const serverState of states) {
      const { at } = serverState;
      const [holder] = previousState?.holders ?? [];
      // A script may serve only a limited number of waiters. The `stalls` check covers those still queued.
      const wereMultipleGranted = (previousState?.queue.length ?? 0) - serverState.queue.length > 1;
      previousState = serverState;
      const firstWaiter = serverState.queue[0] && history.operations.get(serverState.queue[0].op);
      if (bypassedWaiter && bypassedWaiter.op !== firstWaiter?.op) bypassedWaiter = undefined;
      if (serverState.queue[0]?.polls || wereMultipleGranted) continue;
      if (!firstWaiter || !removalTimes.has(at) || availableAt(serverState, firstWaiter.weight) > at)
        continue;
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
export const queueEntriesCheck: HistoryCheck = checkEachLock((lock, checkOptions, report) => {
  const { toleranceMs, placesEnd, remembered = Number.POSITIVE_INFINITY } = checkOptions;
  const { history, serverHolds } = lock;
  const joinTimeByAttempt = checkAndListJoinTimes(lock, report);
  for (const serverHold of placesEnd ? serverHolds.all : []) {
    const { waitMs, claimMs, ttlMs = 0 } = history.operations.get(serverHold.op)?.invoked ?? {};
    const joinedAt = joinTimeByAttempt.get(attemptKey(serverHold));
    if (!serverHold.fromQueue || waitMs === undefined || claimMs === undefined || joinedAt === undefined)
      continue;
    // Check only grants that are clearly reservations. Any other grant may have come from the waiter's own request,
    // which can acquire a free lock at the very end of the wait.
    if (ttlMs <= claimMs || serverHold.initialExpiry > serverHold.from + claimMs + toleranceMs) continue;
    if (
      serverHold.from <= joinedAt + waitMs * SLOW_CLOCK_FACTOR + toleranceMs ||
      history.faults.order.overlap(joinedAt, serverHold.from)
    )
      continue;
    // After `remembered` later grants, the server treats a duplicate of an old request as a new one.
    const [firstHold] = serverHolds.of(serverHold.op);
    if (firstHold && serverHolds.countEndedBetween(firstHold.to, serverHold.from) > remembered) continue;
    if (
      wasAcquiredByLateRequest(lock, serverHold) ||
      hasRejoined(lock, serverHold, serverHold.from - waitMs * SLOW_CLOCK_FACTOR - toleranceMs)
    )
      continue;
    report`${serverHold.from}: ${{ op: serverHold.op }} was granted ${{ name: lock.name }} at ${{ at: serverHold.from }} though it had joined the queue at ${{ at: joinedAt }} with a maximum wait of ${waitMs} ms`;
  }
});

/** Whether a request sent during the wait arrived after the call ended and acquired the lock. */
function wasAcquiredByLateRequest({ history }: LockHistory, { op, from, firstState }: ServerHold): boolean {
  const endedAt = history.operations.get(op)?.ended?.at ?? Number.POSITIVE_INFINITY;
  return endedAt <= from && firstState.requestedBy?.includes(op) === true;
}

/** Whether the expired entry was dropped and a late duplicate request rejoined the queue after `since`. */
function hasRejoined({ states }: LockHistory, serverHold: ServerHold, since: number): boolean {
  const isWaiting = ({ queue, aside = [] }: ServerState) =>
    [...queue, ...aside].some((waiter) => attemptKey(waiter) === attemptKey(serverHold));
  // Find earlier states by index rather than by time, because a server resuming from a freeze runs many requests at the
  // same timestamp.
  const earlierStates = states.slice(0, states.indexOf(serverHold.firstState));
  const rejoinState =
    earlierStates[earlierStates.findLastIndex((serverState) => !isWaiting(serverState)) + 1];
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
export const grantNotificationCheck: HistoryCheck = checkEachLock(
  ({ history, name, serverHolds }, checkOptions, report) => {
    const { promptMs, aftermathMs = 0, claimMs: defaultClaimMs, toleranceMs } = checkOptions;
    if (promptMs === undefined) return;
    for (const { op, fence, from, to, fromQueue, lastState } of serverHolds.all) {
      const opRecord = history.operations.get(op);
      const { claimMs = defaultClaimMs, ttlMs = claimMs } = opRecord?.invoked ?? {};
      if (!fromQueue || !opRecord || claimMs === undefined || ttlMs === undefined) continue;
      const claimWindowMs = Math.min(claimMs, ttlMs);
      if (claimWindowMs < promptMs) continue;
      const deadline = from + claimWindowMs + toleranceMs;
      const { client, granted, ended } = opRecord;
      // The client already acquired the lock. A late duplicate created this queue entry.
      if (granted && granted.at < from) continue;
      // Count a lease as confirmed if it was ever extended past `deadline`, even if it ended before `deadline`. It can
      // end that early because a call for multiple locks may release it immediately after losing another lock.
      const isConfirmed =
        to > deadline || lastState.holders.some((holder) => holder.op === op && holder.until > deadline);
      const clientKnowsOfGrant =
        isConfirmed || (granted && granted.at <= deadline && (findFence(opRecord, name) ?? fence) === fence);
      // Locks acquired together get a common token, so the client may report a greater token than this grant's.
      const wasFenceIncreased = serverHolds.of(op).some(({ previousHold }) => previousHold?.from === from);
      if (
        clientKnowsOfGrant ||
        wasFenceIncreased ||
        deadline > history.lastAt ||
        (ended && ended.at <= deadline)
      )
        continue;
      if (
        history.faults.wasAffected(client, from, deadline, aftermathMs) ||
        history.faults.missingMessages(client).overlap(from, deadline)
      )
        continue;
      report`${deadline}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} but had not found out by ${{ at: deadline }}`;
    }
  },
);
