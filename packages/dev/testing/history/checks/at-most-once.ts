import { type Check, perLock, type Report } from "../check.ts";
import type { Operation, ServerWaiter, Withdrawn } from "../events.ts";
import type { History } from "../history.ts";
import { attemptKey, type ServerHold, sameWaiter } from "../server-holds.ts";

/**
 * An operation takes effect once, even if the network duplicates its requests. The client gets one grant, each attempt
 * gets one fencing token, and the server has at most one entry for the operation at a time.
 */
export const once: Check = (history, checkOptions, report) => {
  grantedOnce(history, report);
  heldOnce(history, checkOptions, report);
  queuedOnce(history, checkOptions, report);
};

function grantedOnce(history: History, report: Report): void {
  const grantedOps = new Set<Operation>();
  for (const event of history.events) {
    if (event.type !== "granted") continue;
    const { at, op } = event;
    const ended = history.operations.get(op)?.ended;
    if (grantedOps.has(op)) report`${at}: ${{ op }} was granted the lock twice`;
    else if (ended)
      report`${at}: ${{ op }} was granted the lock after it had ended with the outcome ${ended.type}`;
    grantedOps.add(op);
  }
}

const heldOnce = perLock(({ history, name, serverHolds }, checkOptions, report) => {
  const { remembered = Number.POSITIVE_INFINITY } = checkOptions;
  const latest = new Map<Operation, ServerHold>();
  for (const hold of serverHolds.all) {
    const previous = latest.get(hold.op);
    latest.set(hold.op, hold);
    if (!previous || history.faults.exclusion.overlap(previous.from, hold.from)) continue;
    const { op, from, fence, attempt, weight, previousHold } = hold;
    const { conversions = [], names = [] } = history.operations.get(op) ?? {};
    // An attempt normally keeps the same token, with two exceptions. A conversion may change the token (see the
    // `conversions` check). And if a call acquires multiple locks one at a time, their tokens may be replaced with a
    // common token.
    const converted =
      previousHold && (previousHold.weight !== weight || conversions.length > 0 || names.length > 1);
    if (from < previous.to)
      report`${from}: the server held ${{ name }} for ${{ op }} twice at ${{ at: from }}`;
    else if (
      !converted &&
      attempt === previous.attempt &&
      fence !== previous.fence &&
      serverHolds.countEndedBetween(previous.to, from) <= remembered
    )
      report`${from}: the server held ${{ name }} for ${{ op }} again at ${{ at: from }}, for the same attempt${fence === undefined ? "" : ` with fencing token ${fence} after token ${previous.fence}`}`;
  }
});

/** An operation never joins the queue while it holds or waits for the lock. Checks only the last (newest) waiter. */
const queuedOnce = perLock(({ history, name, states }, _, report) => {
  let previous: readonly ServerWaiter[] = [];
  for (const { at, queue, holders } of states) {
    const last = queue.at(-1);
    const hasJoined = queue.length > previous.length || !sameWaiter(last, previous.at(-1));
    previous = queue;
    if (!last || !hasJoined) continue;
    const { op } = last;
    const record = history.operations.get(op);
    if (!record || history.faults.order.overlap(record.invoked.at, at)) continue;
    // After a fault, an operation may hold the lock under an old attempt while it waits under a new one. This happens
    // if the call misses its lease and retries, and the request to release the old attempt is lost.
    const hadFault = history.faults.affecting(record.client).overlap(record.invoked.at, at);
    const held = holders.some(
      (holder) => holder.op === op && holder.until > at && (holder.attempt === last.attempt || !hadFault),
    );
    if (held || queue.some((waiter) => waiter !== last && waiter.op === op))
      report`${at}: ${{ op }} waits for ${{ name }} at ${{ at }} though it already ${held ? "holds" : "waits for"} it`;
  }
});

/** A canceled attempt never holds or waits for the lock, even if one of its requests arrives late. */
export const withdrawals: Check = perLock(({ history, name, states, withdrawn }, _, report) => {
  const canceled = new Map<string, Withdrawn>();
  let nextIndex = 0;
  states.forEach(({ at, holders, queue }, i) => {
    for (
      let withdrawal = withdrawn[nextIndex];
      withdrawal && withdrawal.state <= i;
      withdrawal = withdrawn[++nextIndex]
    )
      canceled.set(attemptKey(withdrawal), withdrawal);
    if (canceled.size === 0) return;
    const checkEntry = (entry: { op: string; attempt?: string }, action: string) => {
      const cancellation = canceled.get(attemptKey(entry));
      if (!cancellation || history.faults.exclusion.overlap(cancellation.at, at)) return;
      canceled.delete(attemptKey(entry));
      const since = Math.max(at, cancellation.at);
      report`${since}: ${{ op: entry.op }} had its request for ${{ name }} canceled at ${{ at: cancellation.at }}, but still ${action} the lock at ${{ at: since }}`;
    };
    for (const holder of holders) if (holder.until > at) checkEntry(holder, "holds");
    for (const waiter of queue) checkEntry(waiter, "waits for");
  });
});
