import type { LockEventBody } from "../../protocol/index.ts";
import { canAccessName } from "../accounts/permissions.ts";
import { awaitReply, findField, readStored } from "../instance/database.ts";
import type { Service } from "../instance/service.ts";
import type { Principal } from "../options/options.ts";

export const PAGE_SIZE = 1000;
export const EVENT_FIELD = "e";

type Database = Pick<Service, "redis">;

export type Entries = readonly (readonly [id: string, fields: readonly string[]])[];

/** Returns raw entries. Despite its types, the client doesn't convert them. */
async function readEntries(pendingReply: Promise<unknown>): Promise<Entries> {
  return (await awaitReply(pendingReply)) as Entries;
}

/** Returns the events after an ID, oldest first. `full` means there may be more. */
export async function eventsAfter(
  { redis }: Database,
  key: string,
  id: string,
  max: number,
): Promise<{ events: LockEventBody[]; last: string; full: boolean }> {
  const entries = await readEntries(redis.xrange(key, `(${id}`, "+", max));
  return {
    events: decodeEvents(entries),
    last: entries.at(-1)?.[0] ?? id,
    full: entries.length === max,
  };
}

export async function latestId({ redis }: Database, key: string): Promise<string> {
  const [latest] = await readEntries(redis.xrevrange(key, "+", "-", 1));
  return latest?.[0] ?? "0-0";
}

/** Whether entries after this ID may have been trimmed. */
export async function mayBeTrimmedAfter({ redis }: Database, key: string, id: string): Promise<boolean> {
  const [oldest] = await readEntries(redis.xrange(key, "-", "+", 1));
  return oldest !== undefined && isAfter(oldest[0], id);
}

export function isAfter(a: string, b: string): boolean {
  const [aMs = 0n, aSequence = 0n] = a.split("-").map(BigInt);
  const [bMs = 0n, bSequence = 0n] = b.split("-").map(BigInt);
  return aMs > bMs || (aMs === bMs && aSequence > bSequence);
}

export interface EventPage {
  readonly events: LockEventBody[];
  readonly from: string;
  readonly isLast: boolean;
}

export async function* readPagesBackward(
  { redis }: Database,
  key: string,
  since: number,
  size: number = PAGE_SIZE,
): AsyncGenerator<EventPage> {
  for (let end = "+"; ; ) {
    const entries = await readEntries(redis.xrevrange(key, end, String(since), size));
    const from = entries.at(-1)?.[0] ?? "0-0";
    const isLast = entries.length < size;
    yield { events: decodeEvents(entries), from, isLast };
    if (isLast) return;
    end = `(${from}`;
  }
}

export async function latestEvents(
  db: Database,
  key: string,
  since: number,
  max: number,
): Promise<LockEventBody[]> {
  const found: LockEventBody[] = [];
  for await (const { events } of readPagesBackward(db, key, since, Math.min(max, PAGE_SIZE))) {
    found.push(...events);
    if (found.length >= max) break;
  }
  return found.slice(0, max);
}

export function decodeEvents(entries: Entries): LockEventBody[] {
  return entries.flatMap(decode);
}

/** Skips entries that aren't lock events or that only a newer version can read. */
function decode([id, fields]: Entries[number]): LockEventBody[] {
  const event = readStored<LockEventBody>(findField(fields, EVENT_FIELD));
  if (typeof event?.type !== "string" || typeof event.name !== "string") return [];
  return [{ at: Number.parseInt(id, 10), ...event, id } as LockEventBody];
}

export interface EventQuery {
  readonly name?: string | undefined;
  readonly prefix?: string | undefined;
}

export function createFilter(
  principal: Principal,
  { name, prefix = "" }: EventQuery,
): (event: LockEventBody) => boolean {
  return (event) =>
    (name === undefined || event.name === name) &&
    event.name.startsWith(prefix) &&
    canAccessName(principal, event.name);
}
