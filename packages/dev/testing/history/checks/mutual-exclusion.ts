import { checkEachLock, type HistoryCheck } from "../check-types-and-reporter.ts";
import { exclusionExemptFrom, type History, type LockHistory } from "../history.ts";
import type { OperationRecord } from "../operation-record.ts";
import { listWeightPeriods, type WeightPeriod } from "./upgrades-and-downgrades.ts";

interface LeaseSpan extends WeightPeriod {
  readonly record: OperationRecord;
}

/**
 * Checks that the total weight that holders rely on never exceeds the lock's capacity. It goes through the start and
 * end times of the lock's leases in order. If one lease ends at the same time as another starts, the end is processed
 * first.
 */
export const exclusionCheck: HistoryCheck = checkEachLock((lock, _, report) => {
  const { name } = lock;
  const spansByStart = listLeaseSpans(lock);
  const spansByEnd = spansByStart.toSorted((a, b) => a.to - b.to);
  const activeSpans = new Set<LeaseSpan>();
  let totalWeight = 0;
  let endedSpanCount = 0;
  for (const span of spansByStart) {
    for (
      let endingSpan = spansByEnd[endedSpanCount];
      endingSpan && endingSpan.to <= span.from;
      endingSpan = spansByEnd[++endedSpanCount]
    )
      if (activeSpans.delete(endingSpan)) totalWeight -= endingSpan.weight;
    activeSpans.add(span);
    totalWeight += span.weight;
    if (totalWeight <= span.record.capacity) continue;

    const { from, to } = span;
    const { op } = span.record;
    const otherSpans = [...activeSpans].filter(({ record }) => record.op !== op).sort((a, b) => b.to - a.to);
    const [longestOtherSpan] = otherSpans;
    const othersText = otherSpans.length > 1 ? ` and ${otherSpans.length - 1} more also relied on it` : "";
    if (longestOtherSpan)
      report`${from}: ${{ op }} relied on ${{ name }} from ${{ at: from }} until ${{ at: to }} while ${{ op: longestOtherSpan.record.op }} relied on it until ${{ at: longestOtherSpan.to }}${othersText}${{ besides: otherSpans.map(({ record }) => record.op) }}`;
    else
      report`${from}: ${{ op }} was granted ${{ name }} at ${{ at: from }} with more weight than the capacity`;
  }
});

function listLeaseSpans(lock: LockHistory): LeaseSpan[] {
  const allSpans = lock.granted.flatMap((record) => {
    const reliedOnUntil = Math.min(record.trustedPeriod?.to ?? 0, exclusionExemptFrom(lock, record));
    return listWeightPeriods(record, reliedOnUntil).map((period) => ({ record, ...period }));
  });
  return allSpans.sort((a, b) => a.from - b.from);
}

/**
 * A lease's remaining time never exceeds the longest requested TTL, because renewals don't accumulate. Renewals also
 * stop after the maximum hold time.
 */
export const renewalCheck: HistoryCheck = checkEachLock(({ history, name, states }, checkOptions, report) => {
  const { toleranceMs, promptMs = Number.POSITIVE_INFINITY } = checkOptions;
  const reportedOps = new Set<string>();
  for (const { at, holders } of states)
    for (const { op, until } of holders) {
      const opRecord = history.operations.get(op);
      if (!opRecord || reportedOps.has(op)) continue;
      const ttlMs = longestTtl(opRecord, at);
      if (until > maxHoldDeadline(history, opRecord, at, promptMs))
        report`${at}: the server holds ${{ name }} for ${{ op }} until ${{ at: until }}, though the lease is limited to ${opRecord.invoked.lastsMs} ms`;
      else if (until > at + ttlMs + toleranceMs && !history.faults.exclusion.overlap(opRecord.invoked.at, at))
        report`${at}: the server holds ${{ name }} for ${{ op }} until ${{ at: until }}, which exceeds the longest requested TTL (${ttlMs} ms from ${{ at }})`;
      else continue;
      reportedOps.add(op);
    }
});

/** The server's clock may be slower by this factor. */
const SLOW_CLOCK_FACTOR = 1.02;

/**
 * Returns the time by which a renewing lease must end. Returns `Infinity` if the lease has no maximum hold time, if it
 * was extended manually, or if a fault affected its client.
 */
function maxHoldDeadline(
  { faults }: History,
  { client, invoked, granted, extending }: OperationRecord,
  timestamp: number,
  maxRequestDelayMs: number,
): number {
  const { lastsMs, ttlMs = 0, claimMs = 0 } = invoked;
  if (
    lastsMs === undefined ||
    !granted ||
    extending.length > 0 ||
    faults.affectingClient(client).overlap(invoked.at, timestamp)
  )
    return Number.POSITIVE_INFINITY;
  // The hold time starts when the client confirms the grant, which can take up to one claim window. If the lease
  // doesn't renew, add that window to the limit.
  const confirmWindowMs = lastsMs > ttlMs ? 0 : claimMs;
  return granted.at + confirmWindowMs + Math.max(lastsMs, ttlMs) * SLOW_CLOCK_FACTOR + maxRequestDelayMs;
}

function longestTtl({ invoked, extending }: OperationRecord, timestamp: number): number {
  let longestTtlMs = invoked.ttlMs ?? Number.POSITIVE_INFINITY;
  for (const extension of extending)
    if (extension.at <= timestamp) longestTtlMs = Math.max(longestTtlMs, extension.ttlMs);
  return longestTtlMs;
}
