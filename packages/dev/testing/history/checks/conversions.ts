import { type Check, perName, type Report } from "../check.ts";
import type { Operation, ServerState } from "../events.ts";
import type { NameHistory } from "../history.ts";
import { countWhile } from "../intervals.ts";
import type { Conversion, OperationRecord } from "../operation-record.ts";

/**
 * Checks upgrades and downgrades against the server states. A lease changes weight only when its holder requests the
 * change, and at most once per request. The server rejects a conversion only if the lock has, or may have, other
 * holders.
 */
export const conversions: Check = perName((name, _, report) => {
  if (name.states.length === 0) return;
  askedFor(name, report);
  refusedAlone(name, report);
});

function askedFor({ history, name, served }: NameHistory, report: Report): void {
  const used = new Map<Operation, number>();
  for (const { op, from, weight, continues } of served.all) {
    const asked = history.operations.get(op)?.conversions ?? [];
    // If the holder requested a conversion, check it even if the weight didn't change. For example, if a downgrade
    // request is lost and the following upgrade arrives, the token changes but the weight doesn't.
    if (!continues || (continues.weight === weight && asked.length === 0)) continue;
    if (history.faults.exclusion.overlap(continues.from, from)) continue;
    const next = used.get(op) ?? 0;
    const found = asked.findIndex(
      (conversion, i) => i >= next && conversion.weight === weight && conversion.asked.at <= from,
    );
    if (found >= 0) used.set(op, found + 1);
    else
      report`${from}: the server gave ${{ op }} a weight of ${weight} on ${{ name }} at ${{ at: from }}, which the holder had not requested${next > 0 ? " again" : ""}`;
  }
}

function refusedAlone({ history, name, granted, states }: NameHistory, report: Report): void {
  for (const { op, conversions } of granted)
    for (const conversion of conversions) {
      const { asked, refused } = conversion;
      if (!refused || history.faults.exclusion.overlap(asked.at, refused.at)) continue;
      if (!statesDuring(states, conversion).every((state) => isAlone(state, op, asked.at))) continue;
      report`${refused.at}: ${{ op }} was not allowed to change its weight on ${{ name }} at ${{ at: refused.at }}, though it was the only holder since ${{ at: asked.at }}`;
    }
}

function statesDuring(states: readonly ServerState[], { asked, refused }: Conversion): ServerState[] {
  const first = countWhile(states.length, (i) => (states[i] as ServerState).at <= asked.at) - 1;
  return states.slice(Math.max(first, 0)).filter(({ at }) => at <= (refused?.at ?? 0));
}

function isAlone({ at, holders, closedUntil = 0 }: ServerState, op: Operation, askedAt: number): boolean {
  return (
    // The holder doesn't count as alone during a lock-delay, because an expired holder may still be working.
    closedUntil <= Math.max(at, askedAt) &&
    holders.some((holder) => holder.op === op) &&
    holders.every((holder) => holder.op === op || holder.until <= at)
  );
}

/** A period when a holder could rely on a constant weight. */
export interface Stretch {
  readonly from: number;
  readonly to: number;
  readonly weight: number;
}

export function listStretches({ reliance, weight, conversions }: OperationRecord, to: number): Stretch[] {
  if (!reliance || to <= reliance.from) return [];
  const stretches: Stretch[] = [];
  let from = reliance.from;
  let now = weight;
  const change = (at: number, next: number) => {
    if (next === now) return;
    if (Math.min(at, to) > from) stretches.push({ from, to: Math.min(at, to), weight: now });
    from = Math.max(at, from);
    now = next;
  };
  for (const { asked, weight: wanted, converted } of conversions) {
    change(asked.at, Math.min(now, wanted));
    if (converted) change(converted.at, wanted);
  }
  if (to > from) stretches.push({ from, to, weight: now });
  return stretches;
}

export function weightAt(record: OperationRecord, at: number): number {
  const stretches = listStretches(record, Number.POSITIVE_INFINITY);
  return stretches.findLast(({ from }) => from <= at)?.weight ?? record.weight;
}
