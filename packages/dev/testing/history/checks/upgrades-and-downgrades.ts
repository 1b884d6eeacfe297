import { type HistoryCheck, perLock, type ReportViolation } from "../check-types-and-reporter.ts";
import type { Operation, ServerState } from "../event-types.ts";
import { countWhile } from "../fault-intervals.ts";
import type { LockHistory } from "../history.ts";
import type { Conversion, OperationRecord } from "../operation-record.ts";

/**
 * Checks upgrades and downgrades against the server states. A lease changes weight only when its holder requests the
 * change, and at most once per request. The server rejects a conversion only if the lock has, or may have, other
 * holders.
 */
export const conversionsCheck: HistoryCheck = perLock((lock, _, report) => {
  if (lock.states.length === 0) return;
  checkConversionsRequested(lock, report);
  checkSoleHolderRejections(lock, report);
});

function checkConversionsRequested(
  { history, name, serverHolds }: LockHistory,
  report: ReportViolation,
): void {
  const nextIndexByOp = new Map<Operation, number>();
  for (const { op, from, weight, previousHold } of serverHolds.all) {
    const requests = history.operations.get(op)?.conversions ?? [];
    // If the holder requested a conversion, check it even if the weight didn't change. For example, if a downgrade
    // request is lost and the following upgrade arrives, the token changes but the weight doesn't.
    if (!previousHold || (previousHold.weight === weight && requests.length === 0)) continue;
    if (history.faults.exclusion.overlap(previousHold.from, from)) continue;
    const nextIndex = nextIndexByOp.get(op) ?? 0;
    const matchIndex = requests.findIndex(
      (conversion, i) => i >= nextIndex && conversion.weight === weight && conversion.asked.at <= from,
    );
    if (matchIndex >= 0) nextIndexByOp.set(op, matchIndex + 1);
    else
      report`${from}: the server gave ${{ op }} a weight of ${weight} on ${{ name }} at ${{ at: from }}, which the holder had not requested${nextIndex > 0 ? " again" : ""}`;
  }
}

function checkSoleHolderRejections(
  { history, name, granted, states }: LockHistory,
  report: ReportViolation,
): void {
  for (const { op, conversions } of granted)
    for (const conversion of conversions) {
      const { asked, refused } = conversion;
      if (!refused || history.faults.exclusion.overlap(asked.at, refused.at)) continue;
      if (!statesDuring(states, conversion).every((state) => isSoleHolder(state, op, asked.at))) continue;
      report`${refused.at}: ${{ op }} was not allowed to change its weight on ${{ name }} at ${{ at: refused.at }}, though it was the only holder since ${{ at: asked.at }}`;
    }
}

function statesDuring(states: readonly ServerState[], { asked, refused }: Conversion): ServerState[] {
  const firstIndex = countWhile(states.length, (i) => (states[i] as ServerState).at <= asked.at) - 1;
  return states.slice(Math.max(firstIndex, 0)).filter(({ at }) => at <= (refused?.at ?? 0));
}

function isSoleHolder(
  { at, holders, closedUntil = 0 }: ServerState,
  op: Operation,
  requestedAt: number,
): boolean {
  return (
    // The holder doesn't count as alone during a lock-delay, because an expired holder may still be working.
    closedUntil <= Math.max(at, requestedAt) &&
    holders.some((holder) => holder.op === op) &&
    holders.every((holder) => holder.op === op || holder.until <= at)
  );
}

/** A period when a holder could rely on a constant weight. */
export interface WeightPeriod {
  readonly from: number;
  readonly to: number;
  readonly weight: number;
}

export function listWeightPeriods(
  { trustedPeriod, weight, conversions }: OperationRecord,
  to: number,
): WeightPeriod[] {
  if (!trustedPeriod || to <= trustedPeriod.from) return [];
  const periods: WeightPeriod[] = [];
  let from = trustedPeriod.from;
  let currentWeight = weight;
  const changeWeight = (at: number, nextWeight: number) => {
    if (nextWeight === currentWeight) return;
    if (Math.min(at, to) > from) periods.push({ from, to: Math.min(at, to), weight: currentWeight });
    from = Math.max(at, from);
    currentWeight = nextWeight;
  };
  for (const { asked, weight: requestedWeight, converted } of conversions) {
    changeWeight(asked.at, Math.min(currentWeight, requestedWeight));
    if (converted) changeWeight(converted.at, requestedWeight);
  }
  if (to > from) periods.push({ from, to, weight: currentWeight });
  return periods;
}

export function weightAt(record: OperationRecord, at: number): number {
  const periods = listWeightPeriods(record, Number.POSITIVE_INFINITY);
  return periods.findLast(({ from }) => from <= at)?.weight ?? record.weight;
}
