import { type LockEventBody, lockEvent } from "../../protocol/index.ts";
import { formatMetricFamily, formatSample, type Labels } from "../prometheus-format.ts";

/**
 * Counters live in a Redis hash because isolates share only the database. An event with a duration updates a histogram
 * bucket and sum for its type (two commands). Other events increment a counter (one command).
 */

type EventType = LockEventBody["type"];

/** Upper bounds of the histogram buckets in milliseconds, for waits and holds. */
export const BUCKET_BOUNDS_MS = [
  5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000, 30_000, 60_000, 300_000, 3_600_000,
] as const;

const counterFieldNames = {
  count: (type: EventType) => `n:${type}`,
  bucket: (type: EventType, boundMs: number | "inf") => `b:${type}:${boundMs}`,
  sum: (type: EventType) => `s:${type}`,
};

export function counterIncrements(
  events: readonly Pick<LockEventBody, "type" | "waitedMs" | "heldMs">[],
): Map<string, number> {
  const amountByField = new Map<string, number>();
  const addIncrement = (fieldName: string, amount: number) => {
    if (amount > 0) amountByField.set(fieldName, (amountByField.get(fieldName) ?? 0) + amount);
  };
  for (const { type, heldMs, waitedMs } of events) {
    const durationMs = heldMs ?? waitedMs;
    if (durationMs === undefined) addIncrement(counterFieldNames.count(type), 1);
    else {
      addIncrement(
        counterFieldNames.bucket(type, BUCKET_BOUNDS_MS.find((boundMs) => durationMs <= boundMs) ?? "inf"),
        1,
      );
      addIncrement(counterFieldNames.sum(type), durationMs);
    }
  }
  return amountByField;
}

interface EventCounts {
  readonly total: number;
  /**
   * For each bound in `BUCKET_BOUNDS_MS`, the number of events that took at most that long. `durationCount`, below, is
   * the total number of events that have a duration.
   */
  readonly cumulativeCounts: readonly number[];
  readonly durationCount: number;
  readonly sumMs: number;
}

function readEventCounts(fields: ReadonlyMap<string, number>, type: EventType): EventCounts {
  const readCounter = (fieldName: string) => fields.get(fieldName) ?? 0;
  let durationCount = 0;
  const cumulativeCounts = BUCKET_BOUNDS_MS.map((boundMs) => {
    durationCount += readCounter(counterFieldNames.bucket(type, boundMs));
    return durationCount;
  });
  durationCount += readCounter(counterFieldNames.bucket(type, "inf"));
  return {
    total: durationCount + readCounter(counterFieldNames.count(type)),
    cumulativeCounts,
    durationCount,
    sumMs: readCounter(counterFieldNames.sum(type)),
  };
}

/** `tenant` is empty for the operator's own locks. */
export interface TenantCounters {
  readonly tenant: string;
  readonly fields: ReadonlyMap<string, number>;
}

export function formatCounters(tenants: readonly TenantCounters[]): string {
  const eventsMetric = "holdfast_lock_events_total";
  const totalSamples = tenants.flatMap(({ tenant, fields }) =>
    lockEvent.shape.type.options.map((type) =>
      formatSample(eventsMetric, { tenant, type }, readEventCounts(fields, type).total),
    ),
  );
  const formatHistogram = (metric: string, help: string, outcomes: readonly EventType[]) => {
    const samples = tenants.flatMap(({ tenant, fields }) =>
      outcomes.flatMap((outcome) =>
        histogramSamples(metric, { tenant, outcome }, readEventCounts(fields, outcome)),
      ),
    );
    return formatMetricFamily(metric, "histogram", help, samples);
  };
  const waitHelpText = "Time spent waiting for locks, whether or not they were acquired.";
  const holdHelpText = "How long leases were held, by outcome.";
  return (
    formatMetricFamily(
      eventsMetric,
      "counter",
      "Lock events for requests made through this service.",
      totalSamples,
    ) +
    formatHistogram("holdfast_lock_wait_seconds", waitHelpText, ["acquired", "timed-out"]) +
    formatHistogram("holdfast_lock_hold_seconds", holdHelpText, ["released", "expired", "lost", "broken"])
  );
}

function histogramSamples(
  metric: string,
  labels: Labels,
  { cumulativeCounts, durationCount, sumMs }: EventCounts,
): string[] {
  return [
    ...BUCKET_BOUNDS_MS.map((boundMs, i) =>
      formatSample(`${metric}_bucket`, { ...labels, le: String(boundMs / 1000) }, cumulativeCounts[i] ?? 0),
    ),
    formatSample(`${metric}_bucket`, { ...labels, le: "+Inf" }, durationCount),
    formatSample(`${metric}_sum`, labels, sumMs / 1000),
    formatSample(`${metric}_count`, labels, durationCount),
  ];
}
