import { type Check, perName, type Report } from "../check.ts";
import type { Operation, ServerWaiter, Withdrawn } from "../events.ts";
import type { History } from "../history.ts";
import { encodeKey, type Serve, sameWaiter } from "../server-holds.ts";

/**
 * An operation takes effect once, even if the network duplicates its requests. The client gets one grant, each attempt
 * gets one fencing token, and the server has at most one entry for the operation at a time.
 */
export const once: Check = (history, measures, report) => {
  grantedOnce(history, report);
  servedOnce(history, measures, report);
  queuedOnce(history, measures, report);
};

function grantedOnce(history: History, report: Report): void {
  const served = new Set<Operation>();
  for (const event of history.events) {
    if (event.type !== "granted") continue;
    const { at, op } = event;
    const ended = history.operations.get(op)?.ended;
    if (served.has(op)) report`${at}: ${{ op }} was granted the lock twice`;
    else if (ended)
      report`${at}: ${{ op }} was granted the lock after it had ended with the outcome ${ended.type}`;
    served.add(op);
  }
}

const servedOnce = perName(({ history, name, served }, measures, report) => {
  const { remembered = Number.POSITIVE_INFINITY } = measures;
  const latest = new Map<Operation, Serve>();
  for (const serve of served.all) {
    const before = latest.get(serve.op);
    latest.set(serve.op, serve);
    if (!before || history.faults.exclusion.overlap(before.from, serve.from)) continue;
    const { op, from, fence, attempt, weight, continues } = serve;
    const { conversions = [], names = [] } = history.operations.get(op) ?? {};
    // An attempt normally keeps the same token, with two exceptions. A conversion may change the token (see the
    // `conversions` check). And if a call acquires multiple locks one at a time, their tokens may be replaced with a
    // common token.
    const converted =
      continues && (continues.weight !== weight || conversions.length > 0 || names.length > 1);
    if (from < before.to) report`${from}: the server held ${{ name }} for ${{ op }} twice at ${{ at: from }}`;
    else if (
      !converted &&
      attempt === before.attempt &&
      fence !== before.fence &&
      served.endedIn(before.to, from) <= remembered
    )
      report`${from}: the server held ${{ name }} for ${{ op }} again at ${{ at: from }}, for the same attempt${fence === undefined ? "" : ` with fencing token ${fence} after token ${before.fence}`}`;
  }
});

/** An operation never joins the queue while it holds or waits for the lock. Checks only the last (newest) waiter. */
const queuedOnce = perName(({ history, name, states }, _, report) => {
  let before: readonly ServerWaiter[] = [];
  for (const { at, queue, holders } of states) {
    const last = queue.at(-1);
    const came = queue.length > before.length || !sameWaiter(last, before.at(-1));
    before = queue;
    if (!last || !came) continue;
    const { op } = last;
    const record = history.operations.get(op);
    if (!record || history.faults.order.overlap(record.invoked.at, at)) continue;
    // After a fault, an operation may hold the lock under an old attempt while it waits under a new one. This happens
    // if the call misses its lease and retries, and the request to release the old attempt is lost.
    const isDisturbed = history.faults.touching(record.client).overlap(record.invoked.at, at);
    const held = holders.some(
      (holder) => holder.op === op && holder.until > at && (holder.attempt === last.attempt || !isDisturbed),
    );
    if (held || queue.some((waiter) => waiter !== last && waiter.op === op))
      report`${at}: ${{ op }} waits for ${{ name }} at ${{ at }} though it already ${held ? "holds" : "waits for"} it`;
  }
});

/** A canceled attempt never holds or waits for the lock, even if one of its requests arrives late. */
export const withdrawals: Check = perName(({ history, name, states, withdrawn }, _, report) => {
  const cancelled = new Map<string, Withdrawn>();
  let next = 0;
  states.forEach(({ at, holders, queue }, i) => {
    for (let one = withdrawn[next]; one && one.state <= i; one = withdrawn[++next])
      cancelled.set(encodeKey(one), one);
    if (cancelled.size === 0) return;
    const found = (present: { op: string; attempt?: string }, what: string) => {
      const over = cancelled.get(encodeKey(present));
      if (!over || history.faults.exclusion.overlap(over.at, at)) return;
      cancelled.delete(encodeKey(present));
      const since = Math.max(at, over.at);
      report`${since}: ${{ op: present.op }} had its request for ${{ name }} canceled at ${{ at: over.at }}, but still ${what} the lock at ${{ at: since }}`;
    };
    for (const holder of holders) if (holder.until > at) found(holder, "holds");
    for (const waiter of queue) found(waiter, "waits for");
  });
});
