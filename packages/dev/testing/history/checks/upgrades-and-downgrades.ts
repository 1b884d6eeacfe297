import { checkEachLock, type HistoryCheck, type ReportViolation } from "../check-types-and-reporter.ts";
import type { Operation, ServerState } from "../event-types.ts";
import { countWhile } from "../fault-intervals.ts";
import type { LockHistory } from "../history.ts";
import type { OperationRecord, WeightChange } from "../operation-record.ts";

/**
 * Checks upgrades and downgrades against the server states. A lease changes weight only when its holder requests the
 * change, and at most once per request. The server rejects a conversion only if the lock has, or may have, other
 * holders.
 */
export const upgradeDowngradeCheck: HistoryCheck = checkEachLock((lock, _, report) => {
  if (lock.states.length === 0) return;
  checkWeightChangesRequested(lock, report);
  checkSoleHolderRejections(lock, report);
});

function checkWeightChangesRequested(
  { history, name, serverHolds }: LockHistory,
  report: ReportViolation,
): void {
  const nextIndexByOp = new Map<Operation, number>();
  for (const { op, from, weight, previousHold } of serverHolds.all) {
    const requestedWeightChanges = history.operations.get(op)?.conversions ?? [];
    // If the holder requested a conversion, check it even if the weight didn't change. For example, if a downgrade
    // request is lost and the following upgrade arrives, the token changes but the weight doesn't.
    if (!previousHold || (previousHold.weight === weight && requestedWeightChanges.length === 0)) continue;
    if (history.faults.exclusion.overlap(previousHold.from, from)) continue;
    const nextIndex = nextIndexByOp.get(op) ?? 0;
    const matchIndex = requestedWeightChanges.findIndex(
      (weightChange, i) => i >= nextIndex && weightChange.weight === weight && weightChange.asked.at <= from,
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
    for (const weightChange of conversions) {
      const { asked, refused } = weightChange;
      if (!refused || history.faults.exclusion.overlap(asked.at, refused.at)) continue;
      if (!statesDuring(states, weightChange).every((serverState) => isSoleHolder(serverState, op, asked.at)))
        continue;
      report`${refused.at}: ${{ op }} was not allowed to change its weight on ${{ name }} at ${{ at: refused.at }}, though it was the only holder since ${{ at: asked.at }}`;
    }
}

function statesDuring(serverStates: readonly ServerState[], { asked, refused }: WeightChange): ServerState[] {
  const firstIndex =
    countWhile(serverStates.length, (i) => (serverStates[i] as ServerState).at <= asked.at) - 1;
  return serverStates.slice(Math.max(firstIndex, 0)).filter(({ at }) => at <= (refused?.at ?? 0));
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
  const changeWeight = (changedAt: number, nextWeight: number) => {
    if (nextWeight === currentWeight) return;
    if (Math.min(changedAt, to) > from)
      periods.push({ from, to: Math.min(changedAt, to), weight: currentWeight });
    from = Math.max(changedAt, from);
    currentWeight = nextWeight;
  };
  for (const { asked, weight: requestedWeight, converted } of conversions) {
    changeWeight(asked.at, Math.min(currentWeight, requestedWeight));
    if (converted) changeWeight(converted.at, requestedWeight);
  }
  if (to > from) periods.push({ from, to, weight: currentWeight });
  return periods;
}

export function weightAt(opRecord: OperationRecord, timestamp: number): number {
  const periods = listWeightPeriods(opRecord, Number.POSITIVE_INFINITY);
  return periods.findLast(({ from }) => from <= timestamp)?.weight ?? opRecord.weight;
}
