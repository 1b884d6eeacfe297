import { type Check, perLock, type Report, type ResolvedCheckOptions } from "../check.ts";
import type { ServerState, ServerWaiter } from "../events.ts";
import type { History, LockHistory } from "../history.ts";
import { findFence, type OperationRecord } from "../operation-record.ts";
import { compareQueues, type QueueChange, sameWaiter } from "../server-holds.ts";

/**
 * Checks FIFO order in the server states: no request overtakes waiters, waiters keep their order, and no queue entry
 * disappears without a reason.
 */
export const queue: Check = perLock((lock, checkOptions, report) => {
  let before: ServerState | undefined;
  for (const state of lock.states) {
    // Skip changes during a fault that loses queue entries.
    if (before && !lock.history.faults.order.startsBetween(before.at, state.at)) {
      const change = compareQueues(before.queue, state.queue);
      if (change.left.length > 0 || change.joined.length > 0)
        checkPositions(lock, change, before, state, checkOptions, report);
      if (before.queue.length > change.left.length)
        grantsInOrder(lock, before, state, change.left, checkOptions, report);
    }
    before = state;
  }
});

function checkPositions(
  lock: LockHistory,
  { left, joined, ahead }: QueueChange,
  before: ServerState,
  state: ServerState,
  checkOptions: ResolvedCheckOptions,
  report: Report,
): void {
  const { at } = state;
  const reportViolation = ({ op }: ServerWaiter, action: string) =>
    report`${at}: ${{ op }} ${action} the queue for ${{ name: lock.name }} at ${{ at }}`;

  const isSkipped = (waiter: ServerWaiter, { aside = [] }: ServerState) =>
    aside.some((other) => sameWaiter(other, waiter));
  for (const waiter of left) {
    // A skipped waiter leaves `queue` for `aside`, but doesn't lose its position.
    if (isSkipped(waiter, state)) continue;
    const moved = joined.some((other) => sameWaiter(other, waiter));
    if (!mayLeave(lock, waiter, state, checkOptions))
      reportViolation(waiter, moved ? "fell behind others in" : "never got the lock but was removed from");
  }
  for (const waiter of joined.slice(0, ahead))
    if (!left.some((other) => sameWaiter(other, waiter)) && !isSkipped(waiter, before))
      reportViolation(waiter, "was added ahead of others in");
}

function mayLeave(
  { history, serverHolds, withdrawn }: LockHistory,
  { op }: ServerWaiter,
  { at, holders }: ServerState,
  { toleranceMs, promptMs = toleranceMs }: ResolvedCheckOptions,
): boolean {
  const record = history.operations.get(op);
  if (!record || hasGivenUp(record, at, toleranceMs)) return true;
  if (holders.some((holder) => holder.op === op) || serverHolds.of(op).some(({ from }) => from < at))
    return true;
  // Accept a cancellation recorded shortly after the waiter left. An interrupted script may have removed the waiter
  // before the client retried the cancellation.
  if (withdrawn.some((withdrawal) => withdrawal.op === op && withdrawal.at <= at + promptMs)) return true;
  const { invoked, client } = record;
  return history.faults.order.overlap(invoked.at, at) || history.faults.down(client).overlap(invoked.at, at);
}

/** The server's clock may be 1% faster. */
const FAST_CLOCK_FACTOR = 0.99;

/** Whether the wait was over by `at`. If `waitMs` is unknown, any call that ended counts. */
function hasGivenUp({ invoked, ended }: OperationRecord, at: number, toleranceMs: number): boolean {
  const { waitMs } = invoked;
  if (waitMs === undefined) return ended !== undefined;
  return (
    (ended && ended.at <= at + toleranceMs) || at >= invoked.at + waitMs * FAST_CLOCK_FACTOR - toleranceMs
  );
}

/**
 * No fair request is granted ahead of an earlier waiter. Waiters that gave up are ignored, because a late request from
 * one may put it back at the end of the queue.
 */
function grantsInOrder(
  { history, name }: LockHistory,
  before: ServerState,
  current: ServerState,
  left: readonly ServerWaiter[],
  { toleranceMs }: ResolvedCheckOptions,
  report: Report,
): void {
  const { at } = current;
  for (const holder of current.holders) {
    if (!history.operations.get(holder.op)?.fair) continue;
    if (before.holders.some((other) => sameWaiter(other, holder))) continue;
    // Granting the lock to a skipped waiter overtakes nobody, because that waiter was ahead of the whole queue.
    if (before.aside?.some((other) => sameWaiter(other, holder))) continue;
    const position = before.queue.findIndex((waiter) => sameWaiter(waiter, holder));
    const ahead = position < 0 ? before.queue : before.queue.slice(0, position);
    const overtaken = ahead.find((waiter) => {
      const record = history.operations.get(waiter.op);
      return !left.includes(waiter) && record && !hasGivenUp(record, at, toleranceMs);
    });
    if (overtaken)
      report`${at}: ${{ op: holder.op }} was granted ${{ name }} at ${{ at }} ahead of ${{ op: overtaken.op }}, which had waited longer`;
  }
}

/**
 * Checks FIFO order as clients see it: if client A knew it was queued before client B called acquire, A gets the lock
 * first. A is exempt if any fault affected it, since even a lost notification may cost it its position.
 *
 * Applies only to exclusive leases, since non-exclusive ones can overlap. Skipped if the history has server states,
 * which show the order more precisely.
 */
export const overtaking: Check = perLock(({ history, name, states, asked }, _, report) => {
  if (states.length > 0) return;
  const isFairExclusiveGrant = ({ fair, waits, exclusive, granted }: OperationRecord) =>
    fair && waits && exclusive && granted;
  const queuedAt = ({ queued }: OperationRecord) => queued?.index ?? 0;
  const waiters = asked
    .filter((record) => record.queued && isFairExclusiveGrant(record) && isFaultFree(history, record))
    .sort((a, b) => queuedAt(a) - queuedAt(b));
  // Fencing tokens, if any, show the server's grant order.
  const hasFences = waiters.every((record) => findFence(record, name) !== undefined);
  const grantOrder = (record: OperationRecord) =>
    (hasFences ? findFence(record, name) : record.granted?.index) ?? 0;

  let last: OperationRecord | undefined;
  let next = 0;
  for (const record of asked) {
    for (
      let waiter = waiters[next];
      waiter && queuedAt(waiter) < record.invoked.index;
      waiter = waiters[++next]
    )
      if (!last || grantOrder(waiter) > grantOrder(last)) last = waiter;
    if (!last || !isFairExclusiveGrant(record) || grantOrder(record) >= grantOrder(last)) continue;
    report`${record.granted?.at ?? 0}: ${{ op: record.op }} was granted ${{ name }} before ${{ op: last.op }}, though the latter was already queued when the former started`;
  }
});

function isFaultFree(history: History, { client, queued, granted }: OperationRecord): boolean {
  const [from, to] = [queued?.at ?? 0, granted?.at ?? 0];
  return (
    !history.faults.affecting(client).overlap(from, to) &&
    !history.faults.missingMessages(client).overlap(from, to)
  );
}
