import { type LockEventBody, lockEvent } from "../../protocol/index.ts";
import { family, type Labels, sample } from "../prometheus.ts";

/**
 * Counters live in a Redis hash because isolates share only the database. An event with a duration updates a histogram
 * bucket and sum for its type (two commands). Other events increment a counter (one command).
 */

type EventType = LockEventBody["type"];

/** Upper bounds of the histogram buckets in milliseconds, for waits and holds. */
export const BOUNDS = [
  5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000, 30_000, 60_000, 300_000, 3_600_000,
] as const;

const field = {
  count: (type: EventType) => `n:${type}`,
  bucket: (type: EventType, bound: number | "inf") => `b:${type}:${bound}`,
  sum: (type: EventType) => `s:${type}`,
};

export function increments(
  events: readonly Pick<LockEventBody, "type" | "waitedMs" | "heldMs">[],
): Map<string, number> {
  const added = new Map<string, number>();
  const add = (name: string, by: number) => {
    if (by > 0) added.set(name, (added.get(name) ?? 0) + by);
  };
  for (const { type, heldMs, waitedMs } of events) {
    const durationMs = heldMs ?? waitedMs;
    if (durationMs === undefined) add(field.count(type), 1);
    else {
      add(field.bucket(type, BOUNDS.find((bound) => durationMs <= bound) ?? "inf"), 1);
      add(field.sum(type), durationMs);
    }
  }
  return added;
}

interface Counted {
  readonly total: number;
  /**
   * For each bound in `BOUNDS`, the number of events that took at most that long. `timed`, below, is the total number
   * of events that have a duration.
   */
  readonly atMost: readonly number[];
  readonly timed: number;
  readonly sumMs: number;
}

function counted(fields: ReadonlyMap<string, number>, type: EventType): Counted {
  const read = (name: string) => fields.get(name) ?? 0;
  let timed = 0;
  const atMost = BOUNDS.map((bound) => {
    timed += read(field.bucket(type, bound));
    return timed;
  });
  timed += read(field.bucket(type, "inf"));
  return { total: timed + read(field.count(type)), atMost, timed, sumMs: read(field.sum(type)) };
}

/** `tenant` is empty for the operator's own locks. */
export interface TenantCounters {
  readonly tenant: string;
  readonly fields: ReadonlyMap<string, number>;
}

export function exposition(tenants: readonly TenantCounters[]): string {
  const events = "holdfast_lock_events_total";
  const totals = tenants.flatMap(({ tenant, fields }) =>
    lockEvent.shape.type.options.map((type) => sample(events, { tenant, type }, counted(fields, type).total)),
  );
  const histogram = (metric: string, help: string, outcomes: readonly EventType[]) => {
    const samples = tenants.flatMap(({ tenant, fields }) =>
      outcomes.flatMap((outcome) => buckets(metric, { tenant, outcome }, counted(fields, outcome))),
    );
    return family(metric, "histogram", help, samples);
  };
  const waits = "Time spent waiting for locks, whether or not they were acquired.";
  const holds = "How long leases were held, by outcome.";
  return (
    family(events, "counter", "Lock events for requests made through this service.", totals) +
    histogram("holdfast_lock_wait_seconds", waits, ["acquired", "timed-out"]) +
    histogram("holdfast_lock_hold_seconds", holds, ["released", "expired", "lost", "broken"])
  );
}

function buckets(metric: string, labels: Labels, { atMost, timed, sumMs }: Counted): string[] {
  return [
    ...BOUNDS.map((bound, i) =>
      sample(`${metric}_bucket`, { ...labels, le: String(bound / 1000) }, atMost[i] ?? 0),
    ),
    sample(`${metric}_bucket`, { ...labels, le: "+Inf" }, timed),
    sample(`${metric}_sum`, labels, sumMs / 1000),
    sample(`${metric}_count`, labels, timed),
  ];
}
