import { compareEventIds } from "../../protocol/event-order.ts";
import type { LockEventBody } from "../../protocol/index.ts";
import { canAccessName } from "../accounts/permissions.ts";
import { awaitReply, findField, readStoredObject } from "../instance/database-replies.ts";
import type { Service } from "../instance/service-state.ts";
import type { Principal } from "../options/options.ts";

export const PAGE_SIZE = 1000;
export const EVENT_FIELD = "e";

type Database = Pick<Service, "redis">;

export type StreamEntries = readonly (readonly [id: string, fields: readonly string[]])[];

/** Returns raw entries. Despite its types, the client doesn't convert them. */
async function readEntries(pendingReply: Promise<unknown>): Promise<StreamEntries> {
  return (await awaitReply(pendingReply)) as StreamEntries;
}

/** Returns the events after an ID, oldest first. `full` means there may be more. */
export async function readEventsAfter(
  { redis }: Database,
  key: string,
  id: string,
  maxEvents: number,
): Promise<{ events: LockEventBody[]; lastId: string; full: boolean }> {
  const entries = await readEntries(redis.xrange(key, `(${id}`, "+", maxEvents));
  return {
    events: decodeEvents(entries),
    lastId: entries.at(-1)?.[0] ?? id,
    full: entries.length === maxEvents,
  };
}

export async function readLatestEventId({ redis }: Database, key: string): Promise<string> {
  const [latestEntry] = await readEntries(redis.xrevrange(key, "+", "-", 1));
  return latestEntry?.[0] ?? "0-0";
}

/** Whether entries after this ID may have been trimmed. */
export async function mayBeTrimmedAfter({ redis }: Database, key: string, id: string): Promise<boolean> {
  const [oldestEntry] = await readEntries(redis.xrange(key, "-", "+", 1));
  return oldestEntry !== undefined && isIdAfter(oldestEntry[0], id);
}

export function isIdAfter(a: string, b: string): boolean {
  return compareEventIds(a, b) > 0;
}

export interface EventPage {
  readonly events: LockEventBody[];
  readonly from: string;
  readonly isLastPage: boolean;
}

export async function* readPagesBackward(
  { redis }: Database,
  key: string,
  since: number,
  pageSize: number = PAGE_SIZE,
): AsyncGenerator<EventPage> {
  for (let rangeEnd = "+"; ;) {
    const entries = await readEntries(redis.xrevrange(key, rangeEnd, String(since), pageSize));
    const oldestId = entries.at(-1)?.[0] ?? "0-0";
    const isLastPage = entries.length < pageSize;
    yield { events: decodeEvents(entries), from: oldestId, isLastPage };
    if (isLastPage) return;
    rangeEnd = `(${oldestId}`;
  }
}

export async function latestEvents(
  db: Database,
  key: string,
  since: number,
  maxEvents: number,
): Promise<LockEventBody[]> {
  const foundEvents: LockEventBody[] = [];
  for await (const { events } of readPagesBackward(db, key, since, Math.min(maxEvents, PAGE_SIZE))) {
    foundEvents.push(...events);
    if (foundEvents.length >= maxEvents) break;
  }
  return foundEvents.slice(0, maxEvents);
}

export function decodeEvents(entries: StreamEntries): LockEventBody[] {
  return entries.flatMap(decodeEntry);
}

/** Skips entries that aren't lock events or that only a newer version can read. */
function decodeEntry([id, fields]: StreamEntries[number]): LockEventBody[] {
  const event = readStoredObject<LockEventBody>(findField(fields, EVENT_FIELD));
  if (typeof event?.type !== "string" || typeof event.name !== "string") return [];
  return [{ at: Number.parseInt(id, 10), ...event, id } as LockEventBody];
}

export interface EventQuery {
  readonly name?: string | undefined;
  readonly prefix?: string | undefined;
}

export function createEventFilter(
  principal: Principal,
  { name, prefix = "" }: EventQuery,
): (event: LockEventBody) => boolean {
  return (event) =>
    (name === undefined || event.name === name) &&
    event.name.startsWith(prefix) &&
    canAccessName(principal, event.name);
}
