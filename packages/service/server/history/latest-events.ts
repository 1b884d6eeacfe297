import { chunk, groupBy } from "@holdfast/sdk/internal";
import type { LockEventBody } from "../../protocol/index.ts";
import { awaitReply, readStoredObject } from "../instance/database-replies.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { isIdAfter } from "./read-stream-entries.ts";

/**
 * Keeps each lock's latest events. All locks share one history, so busy locks would otherwise push out a rarely used
 * lock's events. A hash stores the events as JSON, and a sorted set orders lock names by last use.
 */

const MAX_EVENTS_PER_LOCK = 10;
const NAMES_PER_BATCH = 200;

export async function storeLatestEvents(
  context: TenantContext,
  events: readonly LockEventBody[],
): Promise<void> {
  const { service, db, keys } = context;
  const { events: maxNames, keepMs } = service.options.history;
  const eventsByName = [...groupBy(events, ({ name }) => name)];
  const pendingWrites = chunk(eventsByName, NAMES_PER_BATCH).map(async (batch) => {
    const names = batch.map(([name]) => name);
    const storedEvents = await readEvents(context, names);
    const hashEntries = batch.map(([name, newEvents], n) => [
      name,
      encodeEvents([...(storedEvents[n] ?? []), ...newEvents]),
    ]);
    const scoredNames = batch.map(([name, newEvents]) => ({
      score: newEvents.at(-1)?.at ?? 0,
      member: name,
    }));
    const pipeline = db.redis.pipeline();
    pipeline.hset(keys.latest, Object.fromEntries(hashEntries));
    pipeline.zadd(keys.names, ...(scoredNames as [(typeof scoredNames)[number]]));
    for (const key of [keys.latest, keys.names]) pipeline.pexpire(key, keepMs);
    pipeline.zrange(keys.names, 0, -maxNames - 1);
    const evictedNames = (await awaitReply(pipeline.exec<unknown[]>())).at(-1) as string[];
    if (evictedNames.length === 0) return;
    const deletePipeline = db.redis.pipeline().hdel(keys.latest, ...evictedNames);
    await awaitReply(deletePipeline.zrem(keys.names, ...evictedNames).exec());
  });
  await Promise.all(pendingWrites);
}

export async function readLatestEvents(context: TenantContext, name: string): Promise<LockEventBody[]> {
  const [events = []] = await readEvents(context, [name]);
  return [...events].reverse();
}

async function readEvents({ db: { redis }, keys }: TenantContext, names: readonly string[]) {
  const encodedEvents = (await awaitReply(redis.hmget(keys.latest, ...names))) as unknown as (
    | string
    | null
  )[];
  return encodedEvents.map((text) => readStoredObject<{ events: LockEventBody[] }>(text)?.events ?? []);
}

function encodeEvents(events: readonly LockEventBody[]): string {
  const eventsById = new Map(events.map((event) => [event.id, event]));
  const sortedEvents = [...eventsById.values()].sort((a, b) => (isIdAfter(a.id, b.id) ? 1 : -1));
  return JSON.stringify({ events: sortedEvents.slice(-MAX_EVENTS_PER_LOCK) });
}
