import { type Check, type Measures, perName, type Report } from "../check.ts";
import type { ServerState, ServerWaiter } from "../events.ts";
import type { History, NameHistory } from "../history.ts";
import { findFence, type OperationRecord } from "../operation-record.ts";
import { compareQueues, type QueueChange, sameWaiter } from "../server-holds.ts";

/**
 * Checks FIFO order in the server states: no request overtakes waiters, waiters keep their order, and no queue entry
 * disappears without a reason.
 */
export const queue: Check = perName((name, measures, report) => {
  let before: ServerState | undefined;
  for (const state of name.states) {
    // Skip changes during a fault that loses queue entries.
    if (before && !name.history.faults.order.beginIn(before.at, state.at)) {
      const change = compareQueues(before.queue, state.queue);
      if (change.left.length > 0 || change.come.length > 0)
        places(name, change, before, state, measures, report);
      if (before.queue.length > change.left.length)
        grantsInOrder(name, before, state, change.left, measures, report);
    }
    before = state;
  }
});

function places(
  name: NameHistory,
  { left, come, ahead }: QueueChange,
  before: ServerState,
  state: ServerState,
  measures: Measures,
  report: Report,
): void {
  const { at } = state;
  const found = ({ op }: ServerWaiter, what: string) =>
    report`${at}: ${{ op }} ${what} the queue for ${{ name: name.name }} at ${{ at }}`;

  const isAside = (waiter: ServerWaiter, { aside = [] }: ServerState) =>
    aside.some((other) => sameWaiter(other, waiter));
  for (const waiter of left) {
    // A skipped waiter leaves `queue` for `aside`, but doesn't lose its position.
    if (isAside(waiter, state)) continue;
    const moved = come.some((other) => sameWaiter(other, waiter));
    if (!mayLeave(name, waiter, state, measures))
      found(waiter, moved ? "fell behind others in" : "never got the lock but was removed from");
  }
  for (const waiter of come.slice(0, ahead))
    if (!left.some((other) => sameWaiter(other, waiter)) && !isAside(waiter, before))
      found(waiter, "was added ahead of others in");
}

function mayLeave(
  { history, served, withdrawn }: NameHistory,
  { op }: ServerWaiter,
  { at, holders }: ServerState,
  { toleranceMs, promptMs = toleranceMs }: Measures,
): boolean {
  const record = history.operations.get(op);
  if (!record || hasGivenUp(record, at, toleranceMs)) return true;
  if (holders.some((holder) => holder.op === op) || served.of(op).some(({ from }) => from < at)) return true;
  // Accept a cancellation recorded shortly after the waiter left. An interrupted script may have removed the waiter
  // before the client retried the cancellation.
  if (withdrawn.some((one) => one.op === op && one.at <= at + promptMs)) return true;
  const { invoked, client } = record;
  return history.faults.order.overlap(invoked.at, at) || history.faults.down(client).overlap(invoked.at, at);
}

/** The server's clock may be 1% faster. */
const SHORTEST = 0.99;

/** Whether the wait was over by `at`. If `waitMs` is unknown, any call that ended counts. */
function hasGivenUp({ invoked, ended }: OperationRecord, at: number, toleranceMs: number): boolean {
  const { waitMs } = invoked;
  if (waitMs === undefined) return ended !== undefined;
  return (ended && ended.at <= at + toleranceMs) || at >= invoked.at + waitMs * SHORTEST - toleranceMs;
}

/**
 * No fair request is granted ahead of an earlier waiter. Waiters that gave up are ignored, because a late request from
 * one may put it back at the end of the queue.
 */
function grantsInOrder(
  { history, name }: NameHistory,
  before: ServerState,
  now: ServerState,
  left: readonly ServerWaiter[],
  { toleranceMs }: Measures,
  report: Report,
): void {
  const { at } = now;
  for (const holder of now.holders) {
    if (!history.operations.get(holder.op)?.fair) continue;
    if (before.holders.some((other) => sameWaiter(other, holder))) continue;
    // Granting the lock to a skipped waiter overtakes nobody, because that waiter was ahead of the whole queue.
    if (before.aside?.some((other) => sameWaiter(other, holder))) continue;
    const place = before.queue.findIndex((waiter) => sameWaiter(waiter, holder));
    const ahead = place < 0 ? before.queue : before.queue.slice(0, place);
    const passed = ahead.find((waiter) => {
      const record = history.operations.get(waiter.op);
      return !left.includes(waiter) && record && !hasGivenUp(record, at, toleranceMs);
    });
    if (passed)
      report`${at}: ${{ op: holder.op }} was granted ${{ name }} at ${{ at }} ahead of ${{ op: passed.op }}, which had waited longer`;
  }
}

/**
 * Checks FIFO order as clients see it: if client A knew it was queued before client B called acquire, A gets the lock
 * first. A is exempt if any fault affected it, since even a lost notification may cost it its position.
 *
 * Applies only to exclusive leases, since non-exclusive ones can overlap. Skipped if the history has server states,
 * which show the order more precisely.
 */
export const overtaking: Check = perName(({ history, name, states, asked }, _, report) => {
  if (states.length > 0) return;
  const inLine = ({ fair, waits, exclusive, granted }: OperationRecord) =>
    fair && waits && exclusive && granted;
  const queuedAt = ({ queued }: OperationRecord) => queued?.index ?? 0;
  const waiters = asked
    .filter((record) => record.queued && inLine(record) && undisturbed(history, record))
    .sort((a, b) => queuedAt(a) - queuedAt(b));
  // Fencing tokens, if any, show the server's grant order.
  const fenced = waiters.every((record) => findFence(record, name) !== undefined);
  const findOrder = (record: OperationRecord) =>
    (fenced ? findFence(record, name) : record.granted?.index) ?? 0;

  let last: OperationRecord | undefined;
  let next = 0;
  for (const record of asked) {
    for (let one = waiters[next]; one && queuedAt(one) < record.invoked.index; one = waiters[++next])
      if (!last || findOrder(one) > findOrder(last)) last = one;
    if (!last || !inLine(record) || findOrder(record) >= findOrder(last)) continue;
    report`${record.granted?.at ?? 0}: ${{ op: record.op }} was granted ${{ name }} before ${{ op: last.op }}, though the latter was already queued when the former started`;
  }
});

function undisturbed(history: History, { client, queued, granted }: OperationRecord): boolean {
  const [from, to] = [queued?.at ?? 0, granted?.at ?? 0];
  return !history.faults.touching(client).overlap(from, to) && !history.faults.deaf(client).overlap(from, to);
}
