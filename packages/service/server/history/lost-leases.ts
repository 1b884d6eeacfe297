import { groupBy } from "@holdfast/sdk/internal";
import type { LockEventBody } from "../../protocol/index.ts";
import type { TenantContext } from "../instance/tenant-context.ts";

type NewEvent = Omit<LockEventBody, "id">;

/** How long duplicate reports of a loss are recognized. */
const LOSS_DEDUPE_WINDOW_MS = 86_400_000;
/** Up to this many of a lock's leases can expire together and still be listed by holder. */
const MAX_SEPARATE_LOSSES = 4;

/** An event, and what it adds to the list of recent losses, which `GET /v1/stuck` and alerts read. */
export interface PendingEvent {
  readonly event: NewEvent;
  readonly lossEntry: NewEvent | undefined;
  /** Whether the attempt's next loss is a new one. */
  readonly startsLease: boolean;
}

/** Whether this is the first report of a lease that ended before it was released. */
export function isNewLoss({ type, alreadyReported }: NewEvent): boolean {
  return (type === "expired" || type === "lost" || type === "broken") && !alreadyReported;
}

/** A grant that's delivered by a wake-up may have only a `queued` event. */
export function isStart({ type }: NewEvent): boolean {
  return type === "acquired" || type === "queued";
}

// A marker means that the loss of an attempt's latest lease was reported. It doesn't use fencing tokens, because reports
// can omit them, and an upgrade changes them.
const markerKey = (keys: TenantContext["keys"], { holder, name }: NewEvent) =>
  `${keys.losses}:${holder}:${name}`;
const markerValue = ({ type }: NewEvent) => (type === "broken" ? "broken" : "1");

/** An attempt ID can be reused. Markers are in different cluster slots, so each needs its own command. */
export async function clearLossMarkers(
  { db, keys }: TenantContext,
  events: readonly PendingEvent[],
): Promise<void> {
  const pipeline = db.redis.pipeline();
  for (const { event, startsLease } of events) if (startsLease) pipeline.del(markerKey(keys, event));
  if (pipeline.length() > 0) await pipeline.exec();
}

/**
 * Both history processing and a paused holder can report the same expiration, so the second report is dropped. A force
 * release and its holder's report say different things, so both are kept, and the later one is marked.
 */
export async function deduplicateLosses(
  { service, db, keys }: TenantContext,
  events: readonly NewEvent[],
): Promise<readonly NewEvent[]> {
  const lossEvents = events.filter((event) => event.holder !== undefined && isNewLoss(event));
  if (lossEvents.length === 0 || !service.options.hasHistory) return events;
  const pipeline = db.redis.pipeline();
  for (const event of lossEvents)
    pipeline.set(markerKey(keys, event), markerValue(event), { get: true, px: LOSS_DEDUPE_WINDOW_MS });
  // If the database doesn't respond, treat every loss as new, so `onEvent` still receives it.
  const replies = await pipeline.exec<(string | null)[]>().catch(() => []);
  const earlierMarkers = new Map(lossEvents.map((event, i) => [event, replies[i]]));
  return events.flatMap((event) => {
    const earlierMarker = earlierMarkers.get(event);
    if (!earlierMarker) return event;
    if (earlierMarker !== markerValue(event)) return { ...event, alreadyReported: true };
    // A lease can only be force-released once, so this is another lease of the same attempt.
    return event.type === "broken" ? event : [];
  });
}

/**
 * The list of recent losses is short and shared by all locks, so a force release or a mass expiration gets one entry.
 * This must run before the events are split into batches.
 *
 * @param reportedEvents - The request's events, including duplicate losses.
 */
export function withLossEntries(
  events: readonly NewEvent[],
  reportedEvents: readonly NewEvent[],
): PendingEvent[] {
  const groups = groupBy(events.filter(isNewLoss), ({ type, name }) => `${type}:${name}`);
  const entries = new Map<NewEvent, NewEvent>();
  for (const group of groups.values()) {
    const [first] = group;
    if (group.length > (first.type === "broken" ? 1 : MAX_SEPARATE_LOSSES)) {
      const { type, name, at, actor, actorLabel, reason } = first;
      entries.set(first, { type, name, at, actor, actorLabel, reason, leaseCount: group.length });
    } else for (const event of group) entries.set(event, event);
  }
  // A release can report a wake-up's grant together with that lease's loss.
  const lostHolders = new Set(reportedEvents.filter(isNewLoss).map(({ holder }) => holder));
  return events.map((event) => ({
    event,
    lossEntry: entries.get(event),
    startsLease: isStart(event) && !lostHolders.has(event.holder),
  }));
}
