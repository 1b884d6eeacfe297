import { checkEachLock, type HistoryCheck } from "../check-types-and-reporter.ts";
import type { LockHistory } from "../history.ts";
import { clampWeight, type OperationRecord } from "../operation-record.ts";

// These checks compare the server states with the options that the caller passed, regardless of what the returned lease
// reports.

/**
 * Checks that when a call returns a lease, the server holds it for the full `ttlMs`, minus transit time. The check
 * looks only at the server state when the call returns. A later extension doesn't count, because the client might never
 * send it.
 */
export const fullTtlCheck: HistoryCheck = checkEachLock(
  (lock, { travelMs, toleranceMs, aftermathMs = 0 }, report) => {
    if (travelMs === undefined) return;
    const { history, name, serverHolds } = lock;
    for (const opRecord of lock.granted) {
      const { op, invoked, granted } = opRecord;
      const holder = granted && holderAt(lock, opRecord, granted.at);
      if (!granted || !holder || invoked.ttlMs === undefined) continue;
      const holdStartedAt =
        serverHolds.of(op).find(({ attempt }) => attempt === holder.attempt)?.from ?? invoked.at;
      // If a fault may have delayed the lease on its way to the caller, count the TTL from when the server granted it. In
      // a call for multiple locks, any fault can cause such a delay: one lock is already held while the request for
      // another is retried.
      const mayBeDelayed =
        opRecord.names.length > 1
          ? history.faults.wasAffected(opRecord.client, holdStartedAt, granted.at, aftermathMs)
          : history.faults.delayedResponses(opRecord.client).overlap(holdStartedAt, granted.at);
      const ttlStartedAt = mayBeDelayed ? holdStartedAt : Math.max(holdStartedAt, granted.at - travelMs);
      if (holder.until >= ttlStartedAt + invoked.ttlMs - toleranceMs) continue;
      report`${granted.at}: ${{ op }} requested a TTL of ${invoked.ttlMs} ms on ${{ name }} and got its lease at ${{ at: granted.at }}, but the server held it only until ${{ at: holder.until }}`;
    }
  },
);

/** Checks that no view of a lease reports more weight or a later expiration than the server has at that moment. */
export const reportedLeaseStateCheck: HistoryCheck = checkEachLock((lock, _, report) => {
  const { history, name, states } = lock;
  if (states.length === 0) return;
  for (const opRecord of lock.granted)
    for (const { op, at, weight, until } of opRecord.observed) {
      if (history.faults.exclusion.overlap(opRecord.invoked.at, at)) continue;
      const holder = holderAt(lock, opRecord, at);
      if (holder && clampWeight(holder.weight) >= clampWeight(weight) && holder.until >= until) continue;
      const serverHoldText = holder
        ? `a weight of ${holder.weight} for ${Math.round(holder.until - at)} ms`
        : "nothing";
      report`${at}: a view of the lease held by ${{ op }} showed a weight of ${weight} on ${{ name }} for ${Math.round(until - at)} ms at ${{ at }}, but the server held ${serverHoldText}`;
      break;
    }
});

/** After a lease with a lock-delay expires, nobody acquires the lock until the delay passes. */
export const lockDelayCheck: HistoryCheck = checkEachLock(
  ({ history, name, granted, serverHolds }, { toleranceMs }, report) => {
    const { faults } = history;
    for (const { op, client, invoked, granted: grantEvent, lost, releasing } of granted) {
      const { lockDelayMs = 0, ttlMs = 0, lastsMs = ttlMs } = invoked;
      const lastHold = serverHolds.of(op).at(-1);
      if (lockDelayMs === 0 || !grantEvent || !lastHold || lastHold.removedAt !== undefined) continue;
      // Skip a lease that the server granted to a late duplicate request, without the caller's knowledge.
      if (lastHold.from > grantEvent.at && !lastHold.previousHold) continue;
      const nextHold = serverHolds.all.find(({ from, previousHold }) => from >= lastHold.to && !previousHold);
      if (!nextHold || nextHold.from >= lastHold.to + lockDelayMs - toleranceMs) continue;
      // A release ends the lock-delay even if the lease has already expired. A client also sends a release automatically
      // when it stops renewing or is closed, so skip those cases too.
      const mayHaveAutoReleased =
        lost && (lastsMs > ttlMs || faults.affectingClient(client).overlap(lost.at, lost.at));
      if (mayHaveAutoReleased || (releasing && releasing.at <= nextHold.from)) continue;
      if (faults.exclusion.overlap(invoked.at, nextHold.from)) continue;
      report`${nextHold.from}: ${{ op: nextHold.op }} was granted ${{ name }} at ${{ at: nextHold.from }}, though the lease held by ${{ op }} had expired at ${{ at: lastHold.to }} and its lock delay of ${lockDelayMs} ms had not passed`;
    }
  },
);

/**
 * Returns the operation's lease on the server at `timestamp`. Returns `undefined` if there's none, or if the server
 * may have lost data or had a clock jump since the call started.
 */
function holderAt(lock: LockHistory, { op, invoked }: OperationRecord, timestamp: number) {
  if (lock.history.faults.exclusion.overlap(invoked.at, timestamp)) return undefined;
  const matchingHolders = lock
    .stateAt(timestamp)
    ?.holders.filter((holder) => holder.op === op && holder.until > timestamp);
  // Pick the lease that expires last, because an abandoned attempt's lease may still be stored.
  return matchingHolders?.sort((a, b) => b.until - a.until)[0];
}
