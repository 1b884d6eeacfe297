import type { LockEventBody } from "../../protocol/index.ts";
import type { TenantContext } from "../instance/tenant-context.ts";

type NewEvent = Omit<LockEventBody, "id">;

/** How long duplicate reports of a loss are recognized. */
const LOSS_DEDUPE_WINDOW_MS = 86_400_000;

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
  const markerOf = ({ type }: NewEvent) => (type === "broken" ? "broken" : "1");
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
    if (earlierMarker !== markerOf(event)) return { ...event, alreadyReported: true };
    // A lease can only be force-released once, so this is another lease of the same attempt.
    return event.type === "broken" ? event : [];
  });
}
