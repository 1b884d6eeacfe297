import { checkEachLock, type HistoryCheck, type ReportViolation } from "../check-types-and-reporter.ts";
import type { Operation, ServerWaiter, Withdrawn } from "../event-types.ts";
import type { History } from "../history.ts";
import { attemptKey, type ServerHold, sameWaiter } from "../server-hold-periods.ts";

/**
 * An operation takes effect once, even if the network duplicates its requests. The client gets one grant, each attempt
 * gets one fencing token, and the server has at most one entry for the operation at a time.
 */
export const once: HistoryCheck = (history, checkOptions, report) => {
  checkGrantedOnce(history, report);
  checkHeldOnce(history, checkOptions, report);
  checkQueuedOnce(history, checkOptions, report);
};

function checkGrantedOnce(history: History, report: ReportViolation): void {
  const grantedOps = new Set<Operation>();
  for (const event of history.events) {
    if (event.type !== "granted") continue;
    const { at, op } = event;
    const endEvent = history.operations.get(op)?.ended;
    if (grantedOps.has(op)) report`${at}: ${{ op }} was granted the lock twice`;
    else if (endEvent)
      report`${at}: ${{ op }} was granted the lock after it had ended with the outcome ${endEvent.type}`;
    grantedOps.add(op);
  }
}

const checkHeldOnce = checkEachLock(({ history, name, serverHolds }, checkOptions, report) => {
  const { remembered = Number.POSITIVE_INFINITY } = checkOptions;
  const latestHoldByOp = new Map<Operation, ServerHold>();
  for (const serverHold of serverHolds.all) {
    const earlierHold = latestHoldByOp.get(serverHold.op);
    latestHoldByOp.set(serverHold.op, serverHold);
    if (!earlierHold || history.faults.exclusion.overlap(earlierHold.from, serverHold.from)) continue;
    const { op, from, fence, attempt, weight, previousHold } = serverHold;
    const { conversions = [], names = [] } = history.operations.get(op) ?? {};
    // An attempt normally keeps the same token, with two exceptions. A conversion may change the token (see the
    // `conversions` check). And if a call acquires multiple locks one at a time, their tokens may be replaced with a
    // common token.
    const mayChangeFence =
      previousHold && (previousHold.weight !== weight || conversions.length > 0 || names.length > 1);
    if (from < earlierHold.to)
      report`${from}: the server held ${{ name }} for ${{ op }} twice at ${{ at: from }}`;
    else if (
      !mayChangeFence &&
      attempt === earlierHold.attempt &&
      fence !== earlierHold.fence &&
      serverHolds.countEndedBetween(earlierHold.to, from) <= remembered
    )
      report`${from}: the server held ${{ name }} for ${{ op }} again at ${{ at: from }}, for the same attempt${fence === undefined ? "" : ` with fencing token ${fence} after token ${earlierHold.fence}`}`;
  }
});

/** An operation never joins the queue while it holds or waits for the lock. Checks only the last (newest) waiter. */
const checkQueuedOnce = checkEachLock(({ history, name, states }, _, report) => {
  let previousQueue: readonly ServerWaiter[] = [];
  for (const { at, queue, holders } of states) {
    const newestWaiter = queue.at(-1);
    const hasJoined = queue.length > previousQueue.length || !sameWaiter(newestWaiter, previousQueue.at(-1));
    previousQueue = queue;
    if (!newestWaiter || !hasJoined) continue;
    const { op } = newestWaiter;
    const opRecord = history.operations.get(op);
    if (!opRecord || history.faults.order.overlap(opRecord.invoked.at, at)) continue;
    // After a fault, an operation may hold the lock under an old attempt while it waits under a new one. This happens
    // if the call misses its lease and retries, and the request to release the old attempt is lost.
    const hadFault = history.faults.affectingClient(opRecord.client).overlap(opRecord.invoked.at, at);
    const alreadyHolds = holders.some(
      (holder) =>
        holder.op === op && holder.until > at && (holder.attempt === newestWaiter.attempt || !hadFault),
    );
    if (alreadyHolds || queue.some((waiter) => waiter !== newestWaiter && waiter.op === op))
      report`${at}: ${{ op }} waits for ${{ name }} at ${{ at }} though it already ${alreadyHolds ? "holds" : "waits for"} it`;
  }
});

/** A canceled attempt never holds or waits for the lock, even if one of its requests arrives late. */
export const canceledAttemptsCheck: HistoryCheck = checkEachLock(
  ({ history, name, states, withdrawn }, _, report) => {
    const canceledAttempts = new Map<string, Withdrawn>();
    let nextIndex = 0;
    states.forEach(({ at, holders, queue }, i) => {
      for (
        let cancelEvent = withdrawn[nextIndex];
        cancelEvent && cancelEvent.state <= i;
        cancelEvent = withdrawn[++nextIndex]
      )
        canceledAttempts.set(attemptKey(cancelEvent), cancelEvent);
      if (canceledAttempts.size === 0) return;
      const checkHolderOrWaiter = (holderOrWaiter: { op: string; attempt?: string }, actionText: string) => {
        const cancellation = canceledAttempts.get(attemptKey(holderOrWaiter));
        if (!cancellation || history.faults.exclusion.overlap(cancellation.at, at)) return;
        canceledAttempts.delete(attemptKey(holderOrWaiter));
        const violationAt = Math.max(at, cancellation.at);
        report`${violationAt}: ${{ op: holderOrWaiter.op }} had its request for ${{ name }} canceled at ${{ at: cancellation.at }}, but still ${actionText} the lock at ${{ at: violationAt }}`;
      };
      for (const holder of holders) if (holder.until > at) checkHolderOrWaiter(holder, "holds");
      for (const waiter of queue) checkHolderOrWaiter(waiter, "waits for");
    });
  },
);
