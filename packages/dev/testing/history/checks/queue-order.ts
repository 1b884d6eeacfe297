import {
  checkEachLock,
  type HistoryCheck,
  type ReportViolation,
  type ResolvedCheckOptions,
} from "../check-types-and-reporter.ts";
import type { ServerState, ServerWaiter } from "../event-types.ts";
import type { History, LockHistory } from "../history.ts";
import { findFence, type OperationRecord } from "../operation-record.ts";
import { compareQueues, type QueueChange, sameWaiter } from "../server-hold-periods.ts";

/**
 * Checks FIFO order in the server states: no request overtakes waiters, waiters keep their order, and no queue entry
 * disappears without a reason.
 */
export const queueOrderCheck: HistoryCheck = checkEachLock((lock, checkOptions, report) => {
  let previousState: ServerState | undefined;
  for (const serverState of lock.states) {
    // Skip changes during a fault that loses queue entries.
    if (previousState && !lock.history.faults.order.startsBetween(previousState.at, serverState.at)) {
      const queueChange = compareQueues(previousState.queue, serverState.queue);
      if (queueChange.left.length > 0 || queueChange.joined.length > 0)
        checkPositions(lock, queueChange, previousState, serverState, checkOptions, report);
      if (previousState.queue.length > queueChange.left.length)
        checkGrantOrder(lock, previousState, serverState, queueChange.left, checkOptions, report);
    }
    previousState = serverState;
  }
});

function checkPositions(
  lock: LockHistory,
  { left, joined, joinedAheadCount }: QueueChange,
  previousState: ServerState,
  serverState: ServerState,
  checkOptions: ResolvedCheckOptions,
  report: ReportViolation,
): void {
  const { at } = serverState;
  const reportViolation = ({ op }: ServerWaiter, actionText: string) =>
    report`${at}: ${{ op }} ${actionText} the queue for ${{ name: lock.name }} at ${{ at }}`;

  const isSkipped = (waiter: ServerWaiter, { aside = [] }: ServerState) =>
    aside.some((other) => sameWaiter(other, waiter));
  for (const waiter of left) {
    // A skipped waiter leaves `queue` for `aside`, but doesn't lose its position.
    if (isSkipped(waiter, serverState)) continue;
    const hasMovedBack = joined.some((other) => sameWaiter(other, waiter));
    if (!mayLeaveQueue(lock, waiter, serverState, checkOptions))
      reportViolation(
        waiter,
        hasMovedBack ? "fell behind others in" : "never got the lock but was removed from",
      );
  }
  for (const waiter of joined.slice(0, joinedAheadCount))
    if (!left.some((other) => sameWaiter(other, waiter)) && !isSkipped(waiter, previousState))
      reportViolation(waiter, "was added ahead of others in");
}

function mayLeaveQueue(
  { history, serverHolds, withdrawn }: LockHistory,
  { op }: ServerWaiter,
  { at, holders }: ServerState,
  { toleranceMs, promptMs = toleranceMs }: ResolvedCheckOptions,
): boolean {
  const opRecord = history.operations.get(op);
  if (!opRecord || hasGivenUp(opRecord, at, toleranceMs)) return true;
  if (holders.some((holder) => holder.op === op) || serverHolds.of(op).some(({ from }) => from < at))
    return true;
  // Accept a cancellation recorded shortly after the waiter left. An interrupted script may have removed the waiter
  // before the client retried the cancellation.
  if (withdrawn.some((cancelEvent) => cancelEvent.op === op && cancelEvent.at <= at + promptMs)) return true;
  const { invoked, client } = opRecord;
  return (
    history.faults.order.overlap(invoked.at, at) || history.faults.downtime(client).overlap(invoked.at, at)
  );
}

/** The server's clock may be 1% faster. */
const FAST_CLOCK_FACTOR = 0.99;

/** Whether the wait was over by `timestamp`. If `waitMs` is unknown, any call that ended counts. */
function hasGivenUp({ invoked, ended }: OperationRecord, timestamp: number, toleranceMs: number): boolean {
  const { waitMs } = invoked;
  if (waitMs === undefined) return ended !== undefined;
  return (
    (ended && ended.at <= timestamp + toleranceMs) ||
    timestamp >= invoked.at + waitMs * FAST_CLOCK_FACTOR - toleranceMs
  );
}

/**
 * No fair request is granted ahead of an earlier waiter. Waiters that gave up are ignored, because a late request from
 * one may put it back at the end of the queue.
 */
function checkGrantOrder(
  { history, name }: LockHistory,
  previousState: ServerState,
  currentState: ServerState,
  departedWaiters: readonly ServerWaiter[],
  { toleranceMs }: ResolvedCheckOptions,
  report: ReportViolation,
): void {
  const { at } = currentState;
  for (const holder of currentState.holders) {
    if (!history.operations.get(holder.op)?.fair) continue;
    if (previousState.holders.some((other) => sameWaiter(other, holder))) continue;
    // Granting the lock to a skipped waiter overtakes nobody, because that waiter was ahead of the whole queue.
    if (previousState.aside?.some((other) => sameWaiter(other, holder))) continue;
    const position = previousState.queue.findIndex((waiter) => sameWaiter(waiter, holder));
    const waitersAhead = position < 0 ? previousState.queue : previousState.queue.slice(0, position);
    const overtakenWaiter = waitersAhead.find((waiter) => {
      const opRecord = history.operations.get(waiter.op);
      return !departedWaiters.includes(waiter) && opRecord && !hasGivenUp(opRecord, at, toleranceMs);
    });
    if (overtakenWaiter)
      report`${at}: ${{ op: holder.op }} was granted ${{ name }} at ${{ at }} ahead of ${{ op: overtakenWaiter.op }}, which had waited longer`;
  }
}

/**
 * Checks FIFO order as clients see it: if client A knew it was queued before client B called acquire, A gets the lock
 * first. A is exempt if any fault affected it, since even a lost notification may cost it its position.
 *
 * Applies only to exclusive leases, since non-exclusive ones can overlap. Skipped if the history has server states,
 * which show the order more precisely.
 */
export const overtakingCheck: HistoryCheck = checkEachLock(({ history, name, states, asked }, _, report) => {
  if (states.length > 0) return;
  const isFairExclusiveGrant = ({ fair, waits, exclusive, granted }: OperationRecord) =>
    fair && waits && exclusive && granted;
  const queuedEventIndex = ({ queued }: OperationRecord) => queued?.index ?? 0;
  const waiters = asked
    .filter((opRecord) => opRecord.queued && isFairExclusiveGrant(opRecord) && isFaultFree(history, opRecord))
    .sort((a, b) => queuedEventIndex(a) - queuedEventIndex(b));
  // Fencing tokens, if any, show the server's grant order.
  const hasFences = waiters.every((opRecord) => findFence(opRecord, name) !== undefined);
  const grantOrder = (opRecord: OperationRecord) =>
    (hasFences ? findFence(opRecord, name) : opRecord.granted?.index) ?? 0;

  let lastGrantedWaiter: OperationRecord | undefined;
  let nextIndex = 0;
  for (const opRecord of asked) {
    for (
      let waiter = waiters[nextIndex];
      waiter && queuedEventIndex(waiter) < opRecord.invoked.index;
      waiter = waiters[++nextIndex]
    )
      if (!lastGrantedWaiter || grantOrder(waiter) > grantOrder(lastGrantedWaiter))
        lastGrantedWaiter = waiter;
    if (
      !lastGrantedWaiter ||
      !isFairExclusiveGrant(opRecord) ||
      grantOrder(opRecord) >= grantOrder(lastGrantedWaiter)
    )
      continue;
    report`${opRecord.granted?.at ?? 0}: ${{ op: opRecord.op }} was granted ${{ name }} before ${{ op: lastGrantedWaiter.op }}, though the latter was already queued when the former started`;
  }
});

function isFaultFree(history: History, { client, queued, granted }: OperationRecord): boolean {
  const [queuedAt, grantedAt] = [queued?.at ?? 0, granted?.at ?? 0];
  return (
    !history.faults.affectingClient(client).overlap(queuedAt, grantedAt) &&
    !history.faults.missingMessages(client).overlap(queuedAt, grantedAt)
  );
}
