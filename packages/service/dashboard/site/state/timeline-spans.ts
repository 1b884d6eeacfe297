import type { InspectionBody, LockEventBody } from "../../../protocol/index.ts";

const END_EVENT_TYPES = ["released", "expired", "lost", "broken", "timed-out", "withdrawn"] as const;

/** One acquisition attempt: its wait, hold, and outcome so far. */
export interface AttemptSpan {
  readonly hash: string;
  mode: string;
  actor: string;
  /** Undefined if the attempt didn't wait. */
  waitedFrom?: number;
  heldFrom?: number;
  /** When the hold became exclusive. */
  exclusiveFrom?: number;
  /** Undefined while the attempt is active. */
  endedAt?: number;
  ending?: (typeof END_EVENT_TYPES)[number];
  fence?: number;
  reason?: string;
}

type SpanEvent = Omit<LockEventBody, "id" | "name">;

/**
 * Builds spans from the events, which only cover requests through the service. The inspection adds current holders and
 * waiters that bypassed the service.
 */
export function buildSpans(
  events: readonly LockEventBody[],
  inspection: InspectionBody | null,
): AttemptSpan[] {
  const inspectionEvents = eventsFromInspection(inspection);
  const spansByHolder = new Map<string, AttemptSpan>();
  const pastSpans: AttemptSpan[] = [];
  for (const event of [...events, ...inspectionEvents]) {
    if (event.type === "broken" && event.holder === undefined) {
      for (const span of spansByHolder.values()) if (span.heldFrom !== undefined) endSpan(span, event);
      continue;
    }
    if (event.holder === undefined) continue;
    let span = spansByHolder.get(event.holder);
    if (span?.endedAt !== undefined && (event.type === "queued" || event.type === "acquired")) {
      pastSpans.push(span);
      span = undefined;
    }
    if (span === undefined) {
      span = { hash: event.holder, mode: event.mode ?? "exclusive", actor: event.actor };
      spansByHolder.set(event.holder, span);
    }
    applyEvent(span, event);
  }
  const allSpans = [...pastSpans, ...spansByHolder.values()];
  if (inspection !== null)
    for (const span of allSpans) {
      const mayBeUnlisted =
        span.heldFrom === undefined
          ? inspection.waiting > inspection.waiters.length
          : inspection.unlistedHolders !== undefined;
      const mayBeActive = mayBeUnlisted || inspectionEvents.some(({ holder }) => holder === span.hash);
      if (span.endedAt !== undefined || mayBeActive || spanStartTime(span) >= inspection.asOf) continue;
      span.endedAt = inspection.asOf;
      if (span.heldFrom !== undefined) span.ending = "expired";
    }
  const isSemaphore = inspection?.kind === "semaphore" || events.some(({ kind }) => kind === "semaphore");
  if (!isSemaphore) trimOverlappingHolds(allSpans);
  return allSpans.sort((a, b) => spanStartTime(a) - spanStartTime(b));
}

function eventsFromInspection(inspection: InspectionBody | null): SpanEvent[] {
  const { holders = [], waiters = [] } = inspection ?? {};
  return [
    ...holders.map(({ hash, since, ...holder }) => ({
      ...holder,
      type: "acquired",
      at: since,
      holder: hash,
    })),
    ...waiters.map(({ hash, since, mode }) => ({ mode, type: "queued", at: since, holder: hash })),
  ].map((event) => ({ ...event, actor: "" }) as SpanEvent);
}

/**
 * Ends each hold no later than the start of the next conflicting hold. They could otherwise appear to overlap, because
 * releases are recorded late and crashes aren't reported.
 */
function trimOverlappingHolds(spans: readonly AttemptSpan[]): void {
  const holdSpans = spans.filter(({ heldFrom, fence }) => heldFrom !== undefined && fence !== undefined);
  holdSpans.sort((a, b) => (b.fence ?? 0) - (a.fence ?? 0));
  let nextHoldStartsAt = Number.POSITIVE_INFINITY;
  let nextExclusiveStartsAt = Number.POSITIVE_INFINITY;
  for (const span of holdSpans) {
    const { heldFrom = 0, exclusiveFrom = Number.POSITIVE_INFINITY } = span;
    const nextConflictAt = span.mode === "shared" ? nextExclusiveStartsAt : nextHoldStartsAt;
    if (nextConflictAt < (span.endedAt ?? Number.POSITIVE_INFINITY)) {
      span.endedAt = Math.max(heldFrom, nextConflictAt);
      span.ending ??= "expired";
    }
    nextHoldStartsAt = Math.min(nextHoldStartsAt, heldFrom);
    nextExclusiveStartsAt = Math.min(nextExclusiveStartsAt, exclusiveFrom);
  }
}

export function spanStartTime(span: AttemptSpan): number {
  return span.waitedFrom ?? span.heldFrom ?? span.endedAt ?? 0;
}

function applyEvent(span: AttemptSpan, event: SpanEvent): void {
  if (event.fence !== undefined) span.fence = event.fence;
  switch (event.type) {
    case "queued":
      span.waitedFrom ??= event.at;
      break;
    case "acquired":
    case "converted":
      span.heldFrom ??= event.at;
      if (event.mode !== undefined) span.mode = event.mode;
      if (span.mode === "exclusive") span.exclusiveFrom ??= event.at;
      if (event.waitedMs !== undefined && event.waitedMs > 0) span.waitedFrom ??= event.at - event.waitedMs;
      break;
    default:
      endSpan(span, event);
  }
}

/** Unknown event types from newer versions don't end a span. */
function isEndEventType(type: string): type is NonNullable<AttemptSpan["ending"]> {
  return (END_EVENT_TYPES as readonly string[]).includes(type);
}

function endSpan(span: AttemptSpan, event: SpanEvent): void {
  const { type } = event;
  if (span.endedAt !== undefined || !isEndEventType(type)) return;
  span.endedAt = event.at;
  span.ending = type;
  if (event.reason !== undefined) span.reason = event.reason;
  const hasWaiterGivenUp = type === "timed-out" || type === "withdrawn";
  if (hasWaiterGivenUp) span.waitedFrom ??= event.at - (event.waitedMs ?? 0);
  else span.heldFrom ??= event.at - (event.heldMs ?? 0);
}

export function assignSpansToLanes(spans: readonly AttemptSpan[], now: number): AttemptSpan[][] {
  const lanes: AttemptSpan[][] = [];
  const laneEndTimes: number[] = [];
  for (const span of spans) {
    const freeLaneIndex = laneEndTimes.findIndex((laneEndTime) => laneEndTime <= spanStartTime(span));
    const laneIndex = freeLaneIndex === -1 ? lanes.length : freeLaneIndex;
    const laneSpans = lanes[laneIndex] ?? [];
    laneSpans.push(span);
    lanes[laneIndex] = laneSpans;
    laneEndTimes[laneIndex] = span.endedAt ?? now + 1;
  }
  return lanes;
}

/** One event, or consecutive waiter events, newest first. */
export type EventGroupRow = readonly [LockEventBody, ...LockEventBody[]];

const WAITER_EVENT_TYPES = new Set<LockEventBody["type"]>(["queued", "timed-out", "withdrawn"]);

/** Collapses consecutive waiter events into one row, so a long queue doesn't hide who held the lock. */
export function groupEventRows(events: readonly LockEventBody[]): EventGroupRow[] {
  const rows: [LockEventBody, ...LockEventBody[]][] = [];
  for (const event of events.toReversed()) {
    const lastRow = rows.at(-1);
    if (
      lastRow !== undefined &&
      WAITER_EVENT_TYPES.has(event.type) &&
      WAITER_EVENT_TYPES.has(lastRow[0].type)
    )
      lastRow.push(event);
    else rows.push([event]);
  }
  return rows;
}

/** For example, `23 queued, 4 timed-out`. */
export function describeEventCounts(row: EventGroupRow): string {
  const countsByType = new Map<string, number>();
  for (const { type } of row) countsByType.set(type, (countsByType.get(type) ?? 0) + 1);
  return [...countsByType].map(([type, count]) => `${count} ${type}`).join(", ");
}
