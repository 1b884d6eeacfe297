import type { LockEventBody } from "../../protocol/index.ts";
import { mapPerService } from "../instance/service-state.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { encodeChangedLockNames } from "./changed-locks-message.ts";
import { counterIncrements } from "./event-counters.ts";
import type { PendingEvent } from "./lost-leases.ts";
import { EVENT_FIELD } from "./read-stream-entries.ts";

// Setting TTLs on every write would cost two extra commands, so each instance only refreshes them periodically. If
// Redis's replies show that a key was missing (after a flush, for example), the TTL is set right away. Writes use a
// pipeline because a script would be billed as one more command.

type HistoryEvent = Omit<LockEventBody, "id">;
type Pipeline = ReturnType<TenantContext["db"]["redis"]["pipeline"]>;

/** How often a history's TTL is refreshed. Short TTLs are refreshed more often. */
const TTL_REFRESH_INTERVAL_MS = 3_600_000;
const MAX_LOSS_EVENTS = 200;

const getTtlRefreshTimes = /* @__PURE__ */ mapPerService<number>(1000);

export async function appendEvents(context: TenantContext, pending: readonly PendingEvent[]): Promise<void> {
  const events = pending.map(({ event }) => event);
  const { service, db, keys } = context;
  const { keepMs } = service.options.history;
  const refreshedAt = getTtlRefreshTimes(service).get(keys.events) ?? Number.NEGATIVE_INFINITY;
  const shouldRefreshTtl = Date.now() - refreshedAt >= Math.min(TTL_REFRESH_INTERVAL_MS, keepMs / 10);
  const increments = [...counterIncrements(events)];
  const pipeline = db.redis.pipeline();
  for (const [field, amount] of increments) pipeline.hincrby(keys.counters, field, amount);
  addToStream(context, pipeline, events, shouldRefreshTtl);
  const lossEvents = pending.flatMap(({ lossEntry }) => lossEntry ?? []);
  for (const event of lossEvents)
    pipeline.xadd(keys.latestLosses, "*", toStreamFields(event), maxLengthOption(MAX_LOSS_EVENTS));
  if (lossEvents.length > 0) pipeline.pexpire(keys.latestLosses, keepMs);
  const replies = await sendPipeline(context, pipeline, shouldRefreshTtl);
  if (shouldRefreshTtl) return;

  const unwrittenEvents = events.filter((_, i) => replies[increments.length + i] === null);
  const mayHaveCreatedCounters = increments.every(([, amount], i) => Number(replies[i]) === amount);
  if (unwrittenEvents.length > 0)
    await sendPipeline(context, addToStream(context, db.redis.pipeline(), unwrittenEvents, true), true);
  else if (mayHaveCreatedCounters) await db.redis.pexpire(keys.counters, keepMs);
}

/**
 * @param shouldRefreshTtl - Whether to set the TTLs. If this is false and the stream doesn't exist, Redis doesn't
 * create the stream and replies `null` for each event.
 */
function addToStream(
  { service, keys }: TenantContext,
  pipeline: Pipeline,
  events: readonly HistoryEvent[],
  shouldRefreshTtl: boolean,
): Pipeline {
  const { events: maxEvents, keepMs } = service.options.history;
  for (const event of events)
    pipeline.xadd(keys.events, "*", toStreamFields(event), {
      ...maxLengthOption(maxEvents),
      nomkStream: !shouldRefreshTtl,
    });
  // This message only wakes the followers. They read the events from the stream, so they never miss or duplicate any.
  pipeline.publish(keys.events, encodeChangedLockNames(events.map(({ name }) => name)));
  if (!shouldRefreshTtl) return pipeline;
  pipeline.xtrim(keys.events, { strategy: "MINID", exactness: "~", threshold: Date.now() - keepMs });
  for (const key of [keys.events, keys.counters]) pipeline.pexpire(key, keepMs);
  return pipeline;
}

/** Sends the pipeline. If it fails, we don't know which keys have a TTL, so the next write sets the TTLs again. */
async function sendPipeline(
  { service, keys }: TenantContext,
  pipeline: Pipeline,
  shouldRefreshTtl: boolean,
): Promise<unknown[]> {
  if (shouldRefreshTtl) getTtlRefreshTimes(service).set(keys.events, Date.now());
  return pipeline.exec<unknown[]>().catch((error) => {
    getTtlRefreshTimes(service).delete(keys.events);
    throw error;
  });
}

const toStreamFields = (event: HistoryEvent) => ({ [EVENT_FIELD]: JSON.stringify(event) });
const maxLengthOption = (threshold: number) =>
  ({ trim: { type: "MAXLEN", comparison: "~", threshold } }) as const;
