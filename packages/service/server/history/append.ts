import type { LockEventBody } from "../../protocol/index.ts";
import { mapPerService } from "../instance/service.ts";
import type { TenantContext } from "../instance/tenant.ts";
import { announcement } from "./announcements.ts";
import { increments } from "./counters.ts";
import { EVENT_FIELD } from "./entries.ts";

// Setting TTLs on every write would cost two extra commands, so each instance only refreshes them periodically. If
// Redis's replies show that a key was missing (after a flush, for example), the TTL is set right away. Writes use a
// pipeline because a script would be billed as one more command.

type Event = Omit<LockEventBody, "id">;
type Pipeline = ReturnType<TenantContext["db"]["redis"]["pipeline"]>;

/** How often a history's TTL is refreshed. Short TTLs are refreshed more often. */
const RENEWED_MS = 3_600_000;
const LOSSES: ReadonlySet<Event["type"]> = new Set(["expired", "lost", "broken"]);
const MAX_LOSSES = 200;

const renewals = /* @__PURE__ */ mapPerService<number>(1000);

export async function appendEvents(context: TenantContext, events: readonly Event[]): Promise<void> {
  const { service, db, keys } = context;
  const { keepMs } = service.options.history;
  const renewedAt = renewals(service).get(keys.events) ?? Number.NEGATIVE_INFINITY;
  const renews = Date.now() - renewedAt >= Math.min(RENEWED_MS, keepMs / 10);
  const counts = [...increments(events)];
  const pipeline = db.redis.pipeline();
  for (const [field, by] of counts) pipeline.hincrby(keys.counters, field, by);
  addToStream(context, pipeline, events, renews);
  const losses = events.filter(({ type }) => LOSSES.has(type));
  for (const event of losses) pipeline.xadd(keys.latestLosses, "*", toFields(event), atMost(MAX_LOSSES));
  if (losses.length > 0) pipeline.pexpire(keys.latestLosses, keepMs);
  const replies = await send(context, pipeline, renews);
  if (renews) return;

  const missed = events.filter((_, i) => replies[counts.length + i] === null);
  const mayBeNewHash = counts.every(([, by], i) => Number(replies[i]) === by);
  if (missed.length > 0) await send(context, addToStream(context, db.redis.pipeline(), missed, true), true);
  else if (mayBeNewHash) await db.redis.pexpire(keys.counters, keepMs);
}

/**
 * @param renews - Whether to set the TTLs. If this is false and the stream doesn't exist, Redis doesn't create the
 * stream and replies `null` for each event.
 */
function addToStream(
  { service, keys }: TenantContext,
  pipeline: Pipeline,
  events: readonly Event[],
  renews: boolean,
): Pipeline {
  const { events: max, keepMs } = service.options.history;
  for (const event of events)
    pipeline.xadd(keys.events, "*", toFields(event), { ...atMost(max), nomkStream: !renews });
  // This message only wakes the followers. They read the events from the stream, so they never miss or duplicate any.
  pipeline.publish(keys.events, announcement(events.map(({ name }) => name)));
  if (!renews) return pipeline;
  pipeline.xtrim(keys.events, { strategy: "MINID", exactness: "~", threshold: Date.now() - keepMs });
  for (const key of [keys.events, keys.counters]) pipeline.pexpire(key, keepMs);
  return pipeline;
}

/** Sends the pipeline. If it fails, we don't know which keys have a TTL, so the next write sets the TTLs again. */
async function send(
  { service, keys }: TenantContext,
  pipeline: Pipeline,
  renews: boolean,
): Promise<unknown[]> {
  if (renews) renewals(service).set(keys.events, Date.now());
  return pipeline.exec<unknown[]>().catch((error) => {
    renewals(service).delete(keys.events);
    throw error;
  });
}

const toFields = (event: Event) => ({ [EVENT_FIELD]: JSON.stringify(event) });
const atMost = (threshold: number) => ({ trim: { type: "MAXLEN", comparison: "~", threshold } }) as const;
