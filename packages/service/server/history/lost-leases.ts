import type { LockEventBody } from "../../protocol/index.ts";
import type { TenantContext } from "../instance/tenant-context.ts";

type NewEvent = Omit<LockEventBody, "id">;

/** How long duplicate reports of a loss are recognized. */
const LOSS_DEDUPE_WINDOW_MS = 86_400_000;
/** Assumed maximum skew between the service's and database's clocks. */
const MAX_CLOCK_SKEW_MS = 1000;
/** Up to this many of a lock's leases can expire together and still be listed by holder. */
const MAX_SEPARATE_LOSSES = 4;

/** An event, and what it adds to the list of recent losses, which `GET /v1/stuck` and alerts read. */
export interface PendingEvent {
  readonly event: NewEvent;
  readonly lossEntry: NewEvent | undefined;
}

/** Whether this is the first report of a lease that ended before it was released. */
export function isNewLoss({ type, alreadyReported }: NewEvent): boolean {
  return (type === "expired" || type === "lost" || type === "broken") && !alreadyReported;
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
  const kindOf = ({ type }: NewEvent) => (type === "broken" ? "broken" : "1");
  // A reused attempt ID gets another lease, so the marker has the highest fencing token that the report can be about.
  // Tokens are grant times in microseconds. The time stands in if the token is unknown, or varies by quorum node.
  const markerOf = (event: NewEvent) =>
    `${kindOf(event)}:${(!service.nodes && event.fence) || (event.at + MAX_CLOCK_SKEW_MS) * 1000}`;
  const pipeline = db.redis.pipeline();
  for (const event of lossEvents)
    pipeline.set(`${keys.losses}:${event.holder}:${event.name}`, markerOf(event), {
      get: true,
      px: LOSS_DEDUPE_WINDOW_MS,
    });
  // If the database doesn't respond, treat every loss as new, so `onEvent` still receives it.
  const replies = await pipeline.exec<(string | null)[]>().catch(() => []);
  const earlierMarkers = new Map(lossEvents.map((event, i) => [event, replies[i]]));
  return events.flatMap((event) => {
    const earlierMarker = earlierMarkers.get(event);
    if (!earlierMarker) return event;
    const [earlierKind, highestFence = Number.POSITIVE_INFINITY] = earlierMarker.split(":");
    if ((event.fence ?? 0) > Number(highestFence)) return event;
    if (earlierKind !== kindOf(event)) return { ...event, alreadyReported: true };
    // A lease can only be force-released once, so this is another lease of the same attempt.
    return event.type === "broken" ? event : [];
  });
}

/**
 * The list of recent losses is short and shared by all locks, so a force release or a mass expiration gets one entry.
 * This must run before the events are split into batches.
 */
export function withLossEntries(events: readonly NewEvent[]): PendingEvent[] {
  const groups = new Map<string, NewEvent[]>();
  for (const event of events.filter(isNewLoss)) {
    const key = `${event.type}:${event.name}`;
    const group = groups.get(key) ?? [];
    group.push(event);
    groups.set(key, group);
  }
  const entries = new Map<NewEvent, NewEvent>();
  for (const group of groups.values()) {
    const [first] = group;
    if (first && group.length > (first.type === "broken" ? 1 : MAX_SEPARATE_LOSSES)) {
      const { type, name, at, actor, actorLabel, reason } = first;
      entries.set(first, { type, name, at, actor, actorLabel, reason, leaseCount: group.length });
    } else for (const event of group) entries.set(event, event);
  }
  return events.map((event) => ({ event, lossEntry: entries.get(event) }));
}
