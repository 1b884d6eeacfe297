import { checkEachLock, formatTime, type HistoryCheck } from "../check-types-and-reporter.ts";
import type { Granted, Releasing } from "../event-types.ts";
import { exclusionExemptFrom, type History } from "../history.ts";
import { clampWeight, listFences, type OperationRecord } from "../operation-record.ts";
import type { ServerHold } from "../server-hold-periods.ts";
import { listWeightPeriods, type WeightPeriod } from "./upgrades-and-downgrades.ts";

/** A holder relies on a lease only while the server holds it, with at least that weight and the same fencing token. */
export const clientMatchesServerCheck: HistoryCheck = checkEachLock((lock, _, report) => {
  const { name, states, granted, serverHolds } = lock;
  if (states.length === 0) return;
  for (const opRecord of granted) {
    const { op, trustedPeriod } = opRecord;
    const reliedOnUntil = Math.min(trustedPeriod?.to ?? 0, exclusionExemptFrom(lock, opRecord));
    const opServerHolds = serverHolds.of(op);
    for (const period of listWeightPeriods(opRecord, reliedOnUntil)) {
      const coverageGap = findCoverageGap(period, opServerHolds);
      if (coverageGap)
        report`${coverageGap.at}: ${{ op }} relied on ${{ name }} from ${{ at: period.from }} until ${{ at: period.to }}, but ${coverageGap.text}`;
    }

    for (const { at, fence } of opServerHolds.length > 0 ? listFences(opRecord, name) : [])
      if (!opServerHolds.some((hold) => hold.fence === fence))
        report`${at}: ${{ op }} got fencing token ${fence} for ${{ name }}, which the server did not issue to it`;
  }
});

function findCoverageGap(
  { from, to, weight }: WeightPeriod,
  opServerHolds: readonly ServerHold[],
): { at: number; text: string } | undefined {
  const sufficientHolds = opServerHolds.filter((hold) => hold.weight >= weight);
  let coveredUntil = from;
  for (const hold of sufficientHolds)
    if (hold.from <= coveredUntil) coveredUntil = Math.max(coveredUntil, hold.to);
  if (coveredUntil >= to) return undefined;
  const nextHoldStartAt = sufficientHolds.find((hold) => hold.from >= coveredUntil)?.from;
  const text =
    coveredUntil > from
      ? `the server removed the lease at ${formatTime(coveredUntil)}`
      : nextHoldStartAt === undefined
        ? "the server had no such lease"
        : `the lease did not start on the server until ${formatTime(nextHoldStartAt)}`;
  return { at: coveredUntil, text };
}

/** Whether the holder's clocks stopped before the lease expired, so it couldn't detect the expiration. */
function isExpiryUndetectable({ at, until, clockLagMs }: Granted): boolean {
  return clockLagMs !== undefined && at - clockLagMs < until;
}

/**
 * Checks what clients are told about their leases. A newly granted lease has time left on its holder's clocks. A
 * release that ended the lease doesn't report it as lost.
 */
export const leaseRepliesCheck: HistoryCheck = (history, _, report) => {
  for (const { op, granted, lost, trustedPeriod } of history.operations.values())
    if (
      granted &&
      lost?.at === granted.at &&
      trustedPeriod &&
      trustedPeriod.to <= granted.at &&
      !isExpiryUndetectable(granted)
    )
      report`${granted.at}: ${{ op }} got a lease at ${{ at: granted.at }} that had already ended`;

  for (const { name, serverHolds } of history.names.values())
    for (const { op, from, removedAt } of serverHolds.all) {
      const { releasing, released, names = [] } = history.operations.get(op) ?? {};
      if (removedAt === undefined || !releasing || released?.outcome !== "lost" || names.length > 1) continue;
      if (removedAt < releasing.at || removedAt > released.at) continue;
      if (history.faults.exclusion.overlap(from, released.at)) continue;
      report`${released.at}: ${{ op }} was told that it lost its lease on ${{ name }}, but its own release ended it at ${{ at: removedAt }}`;
    }
};

/** The total weight that the server grants never exceeds the capacity. Expired leases do not count. */
export const capacityCheck: HistoryCheck = checkEachLock(({ name, states }, _, report) => {
  for (const { at, holders, capacity } of states) {
    const liveHolders = holders.filter(({ until }) => until > at);
    const totalWeight = liveHolders.reduce((sum, holder) => sum + clampWeight(holder.weight), 0);
    if (totalWeight > clampWeight(capacity))
      report`${at}: the server holds ${{ name }} for ${{ ops: liveHolders.map(({ op }) => op) }}, with a total weight of ${totalWeight}, which exceeds the capacity of ${capacity}`;
  }
});

/** Two clocks may differ by 1.5%, and the holder shortens its lease by another 1.5%. */
const MIN_LEASE_FRACTION = 0.97;

/**
 * Without client or server faults, a lease lasts as long as requested, because the client confirms reservations and
 * renews on time.
 */
export const leaseDurationCheck: HistoryCheck = (history, { promptMs, aftermathMs = 0 }, report) => {
  if (promptMs === undefined) return;
  for (const { op, client, invoked, granted, lost } of history.operations.values()) {
    const { lastsMs, ttlMs = 0, claimMs = ttlMs } = invoked;
    if (lastsMs === undefined || !granted || !lost) continue;
    // A lease lasting only a few round trips can expire before it's confirmed.
    if (
      Math.min(ttlMs, claimMs) < promptMs ||
      lost.at >= granted.at + lastsMs * MIN_LEASE_FRACTION - promptMs
    )
      continue;
    if (history.faults.wasAffected(client, granted.at, lost.at, aftermathMs)) continue;
    // A client that misses messages on an open stream learns of its grant late.
    if (history.faults.missingMessages(client).overlap(invoked.at, granted.at)) continue;
    report`${lost.at}: ${{ op }} was granted its lease at ${{ at: granted.at }} and lost it at ${{ at: lost.at }}, though it should have lasted ${lastsMs} ms and there was no fault`;
  }
};

/**
 * A holder detects a lost lease by the time the lease expires. A frozen client may detect the loss later, but must do
 * so before the lease is extended. Releasing a lost lease never reports success, unless the loss was undetectable.
 */
export const lossDetectionCheck: HistoryCheck = (history, { toleranceMs }, report) => {
  for (const opRecord of history.operations.values()) {
    const { op, client, granted, trustedPeriod, lost, released, releasing, lateExtension } = opRecord;
    if (!granted || trustedPeriod?.end !== "until") continue;
    const deadline = trustedPeriod.to + toleranceMs;
    if (deadline > history.lastAt) continue;
    const reportViolation = (at: number, detail: string) =>
      report`${at}: ${{ op }} had a lease that was only valid until ${{ at: trustedPeriod.to }}, but ${detail}`;

    const isLateRelease =
      releasing && releasing.at > deadline && !isLossUndetectable(history, opRecord, releasing, deadline);
    if (isLateRelease && released?.outcome === "released")
      reportViolation(released.at, "its release reported success after that");
    const wasFrozen =
      history.faults.downtime(client).overlap(trustedPeriod.to, deadline) ||
      history.faults.clockStopped(client).overlap(granted.at, deadline);
    if (wasFrozen) {
      if (lateExtension && !(lost && lost.at <= lateExtension.at))
        reportViolation(lateExtension.at, `its lease was extended at ${formatTime(lateExtension.at)}`);
    } else if (!(releasing && releasing.at <= deadline) && !(lost && lost.at <= deadline))
      reportViolation(
        deadline,
        lost ? `it did not detect the loss until ${formatTime(lost.at)}` : "it never detected the loss",
      );
  }
};

/**
 * Whether the holder couldn't have detected the loss when it released the lease. That's the case if its clocks hadn't
 * passed `deadline` and the server still stored the lease. No other client can have replaced a lease that's still
 * stored.
 */
function isLossUndetectable(
  history: History,
  { op, names }: OperationRecord,
  { at, clockLagMs = 0 }: Releasing,
  deadline: number,
): boolean {
  const isLeaseStored = (name: string) =>
    history.names
      .get(name)
      ?.stateAt(at)
      ?.holders.some((holder) => holder.op === op);
  return at - clockLagMs <= deadline && names.every(isLeaseStored);
}
