import { type Check, perName, timeWords } from "../check.ts";
import type { Granted, Releasing } from "../events.ts";
import { exemptFrom, type History } from "../history.ts";
import { bounded, listFences, type OperationRecord } from "../operation-record.ts";
import type { Serve } from "../server-holds.ts";
import { listStretches, type Stretch } from "./conversions.ts";

/** A holder relies on a lease only while the server holds it, with at least that weight and the same fencing token. */
export const agreement: Check = perName((named, _, report) => {
  const { name, states, granted, served } = named;
  if (states.length === 0) return;
  for (const record of granted) {
    const { op, reliance } = record;
    const to = Math.min(reliance?.to ?? 0, exemptFrom(named, record));
    const serves = served.of(op);
    for (const stretch of listStretches(record, to)) {
      const gap = gapIn(stretch, serves);
      if (gap)
        report`${gap.at}: ${{ op }} relied on ${{ name }} from ${{ at: stretch.from }} until ${{ at: stretch.to }}, but ${gap.text}`;
    }

    for (const { at, fence } of serves.length > 0 ? listFences(record, name) : [])
      if (!serves.some((serve) => serve.fence === fence))
        report`${at}: ${{ op }} got fencing token ${fence} for ${{ name }}, which the server did not issue to it`;
  }
});

function gapIn(
  { from, to, weight }: Stretch,
  serves: readonly Serve[],
): { at: number; text: string } | undefined {
  const enough = serves.filter((serve) => serve.weight >= weight);
  let covered = from;
  for (const serve of enough) if (serve.from <= covered) covered = Math.max(covered, serve.to);
  if (covered >= to) return undefined;
  const begin = enough.find((serve) => serve.from >= covered)?.from;
  const text =
    covered > from
      ? `the server removed the lease at ${timeWords(covered)}`
      : begin === undefined
        ? "the server had no such lease"
        : `the lease did not start on the server until ${timeWords(begin)}`;
  return { at: covered, text };
}

/** Whether the holder's clocks stopped before the lease expired, so it couldn't detect the expiration. */
function isEndHidden({ at, until, clockLagMs }: Granted): boolean {
  return clockLagMs !== undefined && at - clockLagMs < until;
}

/**
 * Checks what clients are told about their leases. A newly granted lease has time left on its holder's clocks. A
 * release that ended the lease doesn't report it as lost.
 */
export const answers: Check = (history, _, report) => {
  for (const { op, granted, lost, reliance } of history.operations.values())
    if (granted && lost?.at === granted.at && reliance && reliance.to <= granted.at && !isEndHidden(granted))
      report`${granted.at}: ${{ op }} got a lease at ${{ at: granted.at }} that had already ended`;

  for (const { name, served } of history.names.values())
    for (const { op, from, takenAt } of served.all) {
      const { releasing, released, names = [] } = history.operations.get(op) ?? {};
      if (takenAt === undefined || !releasing || released?.outcome !== "lost" || names.length > 1) continue;
      if (takenAt < releasing.at || takenAt > released.at) continue;
      if (history.faults.exclusion.overlap(from, released.at)) continue;
      report`${released.at}: ${{ op }} was told that it lost its lease on ${{ name }}, but its own release ended it at ${{ at: takenAt }}`;
    }
};

/** The total weight that the server grants never exceeds the capacity. Expired leases do not count. */
export const capacity: Check = perName(({ name, states }, _, report) => {
  for (const { at, holders, capacity } of states) {
    const live = holders.filter(({ until }) => until > at);
    const weight = live.reduce((sum, holder) => sum + bounded(holder.weight), 0);
    if (weight > bounded(capacity))
      report`${at}: the server holds ${{ name }} for ${{ ops: live.map(({ op }) => op) }}, with a total weight of ${weight}, which exceeds the capacity of ${capacity}`;
  }
});

/** Two clocks may differ by 1.5%, and the holder shortens its lease by another 1.5%. */
const SHORTEST = 0.97;

/**
 * Without client or server faults, a lease lasts as long as requested, because the client confirms reservations and
 * renews on time.
 */
export const lasting: Check = (history, { promptMs, aftermathMs = 0 }, report) => {
  if (promptMs === undefined) return;
  for (const { op, client, invoked, granted, lost } of history.operations.values()) {
    const { lastsMs, ttlMs = 0, claimMs = ttlMs } = invoked;
    if (lastsMs === undefined || !granted || !lost) continue;
    // A lease lasting only a few round trips can expire before it's confirmed.
    if (Math.min(ttlMs, claimMs) < promptMs || lost.at >= granted.at + lastsMs * SHORTEST - promptMs)
      continue;
    if (history.faults.felt(client, granted.at, lost.at, aftermathMs)) continue;
    // A client that misses messages on an open stream learns of its grant late.
    if (history.faults.deaf(client).overlap(invoked.at, granted.at)) continue;
    report`${lost.at}: ${{ op }} was granted its lease at ${{ at: granted.at }} and lost it at ${{ at: lost.at }}, though it should have lasted ${lastsMs} ms and there was no fault`;
  }
};

/**
 * A holder detects a lost lease by the time the lease expires. A frozen client may detect the loss later, but must do
 * so before the lease is extended. Releasing a lost lease never reports success, unless the loss was undetectable.
 */
export const loss: Check = (history, { toleranceMs }, report) => {
  for (const record of history.operations.values()) {
    const { op, client, granted, reliance, lost, released, releasing, revived } = record;
    if (!granted || reliance?.end !== "until") continue;
    const due = reliance.to + toleranceMs;
    if (due > history.lastAt) continue;
    const found = (at: number, what: string) =>
      report`${at}: ${{ op }} had a lease that was only valid until ${{ at: reliance.to }}, but ${what}`;

    const isLate = releasing && releasing.at > due && !isLossHidden(history, record, releasing, due);
    if (isLate && released?.outcome === "released")
      found(released.at, "its release reported success after that");
    const wasFrozen =
      history.faults.down(client).overlap(reliance.to, due) ||
      history.faults.clockStopped(client).overlap(granted.at, due);
    if (wasFrozen) {
      if (revived && !(lost && lost.at <= revived.at))
        found(revived.at, `its lease was extended at ${timeWords(revived.at)}`);
    } else if (!(releasing && releasing.at <= due) && !(lost && lost.at <= due))
      found(
        due,
        lost ? `it did not detect the loss until ${timeWords(lost.at)}` : "it never detected the loss",
      );
  }
};

/**
 * Whether the holder couldn't have detected the loss when it released the lease. That's the case if its clocks hadn't
 * passed `due` and the server still stored the lease. No other client can have replaced a lease that's still stored.
 */
function isLossHidden(
  history: History,
  { op, names }: OperationRecord,
  { at, clockLagMs = 0 }: Releasing,
  due: number,
): boolean {
  const isStored = (name: string) =>
    history.names
      .get(name)
      ?.stateAt(at)
      ?.holders.some((holder) => holder.op === op);
  return at - clockLagMs <= due && names.every(isStored);
}
