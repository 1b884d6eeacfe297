import { type Check, perName } from "../check.ts";
import type { NameHistory } from "../history.ts";
import { bounded, type OperationRecord } from "../operation-record.ts";

// These checks compare server states with what the caller requested, regardless of what the lease reports.

/**
 * When a call returns a lease, the server holds it for the full `ttlMs`, minus transit time. Only the state at that
 * moment counts, because a later request might never be sent.
 */
export const wholeLease: Check = perName((named, { travelMs, toleranceMs, aftermathMs = 0 }, report) => {
  if (travelMs === undefined) return;
  const { history, name, served } = named;
  for (const record of named.granted) {
    const { op, invoked, granted } = record;
    const holder = granted && holderAt(named, record, granted.at);
    if (!granted || !holder || invoked.ttlMs === undefined) continue;
    const begun = served.of(op).find(({ attempt }) => attempt === holder.attempt)?.from ?? invoked.at;
    // If a fault may have delayed the lease, count its TTL from the server's grant. With multiple locks, any fault can
    // delay it, because one lock may have to wait while the request for another is retried.
    const isLate =
      record.names.length > 1
        ? history.faults.felt(record.client, begun, granted.at, aftermathMs)
        : history.faults.late(record.client).overlap(begun, granted.at);
    const countsFrom = isLate ? begun : Math.max(begun, granted.at - travelMs);
    if (holder.until >= countsFrom + invoked.ttlMs - toleranceMs) continue;
    report`${granted.at}: ${{ op }} requested a TTL of ${invoked.ttlMs} ms on ${{ name }} and got its lease at ${{ at: granted.at }}, but the server held it only until ${{ at: holder.until }}`;
  }
});

/** No view of a lease shows more weight or more time than the server holds at that moment. */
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
    // A release ends the lock-delay even after the lease has expired. That includes the automatic release that a client
    // sends when it stops renewing or is closed.
    const byItself = lost && (lastsMs > ttlMs || faults.touching(client).overlap(lost.at, lost.at));
    if (byItself || (releasing && releasing.at <= next.from)) continue;
    if (faults.exclusion.overlap(invoked.at, next.from)) continue;
    report`${next.from}: ${{ op: next.op }} was granted ${{ name }} at ${{ at: next.from }}, though the lease held by ${{ op }} had expired at ${{ at: last.to }} and its lock delay of ${lockDelayMs} ms had not passed`;
  }
});

/** The operation's lease on the server at that time, unless the server may have lost data or its clock jumped. */
function holderAt(named: NameHistory, { op, invoked }: OperationRecord, at: number) {
  if (named.history.faults.exclusion.overlap(invoked.at, at)) return undefined;
  const own = named.stateAt(at)?.holders.filter((holder) => holder.op === op && holder.until > at);
  // Pick the lease that expires last, because an abandoned attempt's lease may still be stored.
  return own?.sort((a, b) => b.until - a.until)[0];
}
