import { type Check, perName } from "../check.ts";
import type { NameHistory } from "../history.ts";
import { bounded, type OperationRecord } from "../operation-record.ts";

// These checks compare the server states with the options that the caller passed, regardless of what the returned lease
// reports.

/**
 * Checks that when a call returns a lease, the server holds it for the full `ttlMs`, minus transit time. The check
 * looks only at the server state when the call returns. A later extension doesn't count, because the client might never
 * send it.
 */
export const wholeLease: Check = perName((named, { travelMs, toleranceMs, aftermathMs = 0 }, report) => {
  if (travelMs === undefined) return;
  const { history, name, served } = named;
  for (const record of named.granted) {
    const { op, invoked, granted } = record;
    const holder = granted && holderAt(named, record, granted.at);
    if (!granted || !holder || invoked.ttlMs === undefined) continue;
    const begun = served.of(op).find(({ attempt }) => attempt === holder.attempt)?.from ?? invoked.at;
    // If a fault may have delayed the lease on its way to the caller, count the TTL from when the server granted it. In
    // a call for multiple locks, any fault can cause such a delay: one lock is already held while the request for
    // another is retried.
    const isLate =
      record.names.length > 1
        ? history.faults.felt(record.client, begun, granted.at, aftermathMs)
        : history.faults.late(record.client).overlap(begun, granted.at);
    const countsFrom = isLate ? begun : Math.max(begun, granted.at - travelMs);
    if (holder.until >= countsFrom + invoked.ttlMs - toleranceMs) continue;
    report`${granted.at}: ${{ op }} requested a TTL of ${invoked.ttlMs} ms on ${{ name }} and got its lease at ${{ at: granted.at }}, but the server held it only until ${{ at: holder.until }}`;
  }
});

/** Checks that no view of a lease reports more weight or a later expiration than the server has at that moment. */
export const views: Check = perName((named, _, report) => {
  const { history, name, states } = named;
  if (states.length === 0) return;
  for (const record of named.granted)
    for (const { op, at, weight, until } of record.observed) {
      if (history.faults.exclusion.overlap(record.invoked.at, at)) continue;
      const holder = holderAt(named, record, at);
      if (holder && bounded(holder.weight) >= bounded(weight) && holder.until >= until) continue;
      const held = holder
        ? `a weight of ${holder.weight} for ${Math.round(holder.until - at)} ms`
        : "nothing";
      report`${at}: a view of the lease held by ${{ op }} showed a weight of ${weight} on ${{ name }} for ${Math.round(until - at)} ms at ${{ at }}, but the server held ${held}`;
      break;
    }
});

/** After a lease with a lock-delay expires, nobody acquires the lock until the delay passes. */
export const lockDelay: Check = perName(({ history, name, granted, served }, { toleranceMs }, report) => {
  const { faults } = history;
  for (const { op, client, invoked, granted: told, lost, releasing } of granted) {
    const { lockDelayMs = 0, ttlMs = 0, lastsMs = ttlMs } = invoked;
    const last = served.of(op).at(-1);
    if (lockDelayMs === 0 || !told || !last || last.takenAt !== undefined) continue;
    // Skip a lease that the server granted to a late duplicate request, without the caller's knowledge.
    if (last.from > told.at && !last.continues) continue;
    const next = served.all.find(({ from, continues }) => from >= last.to && !continues);
    if (!next || next.from >= last.to + lockDelayMs - toleranceMs) continue;
    // A release ends the lock-delay even if the lease has already expired. A client also sends a release automatically
    // when it stops renewing or is closed, so skip those cases too.
    const byItself = lost && (lastsMs > ttlMs || faults.touching(client).overlap(lost.at, lost.at));
    if (byItself || (releasing && releasing.at <= next.from)) continue;
    if (faults.exclusion.overlap(invoked.at, next.from)) continue;
    report`${next.from}: ${{ op: next.op }} was granted ${{ name }} at ${{ at: next.from }}, though the lease held by ${{ op }} had expired at ${{ at: last.to }} and its lock delay of ${lockDelayMs} ms had not passed`;
  }
});

/**
 * Returns the operation's lease on the server at time `at`. Returns `undefined` if there's none, or if the server may
 * have lost data or had a clock jump since the call started.
 */
function holderAt(named: NameHistory, { op, invoked }: OperationRecord, at: number) {
  if (named.history.faults.exclusion.overlap(invoked.at, at)) return undefined;
  const own = named.stateAt(at)?.holders.filter((holder) => holder.op === op && holder.until > at);
  // Pick the lease that expires last, because an abandoned attempt's lease may still be stored.
  return own?.sort((a, b) => b.until - a.until)[0];
}
