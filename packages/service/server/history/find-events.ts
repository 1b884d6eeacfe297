import { orderEvents } from "../../protocol/event-order.ts";
import type { LockEventBody } from "../../protocol/index.ts";
import { intersectPrefixes } from "../accounts/permissions.ts";
import { awaitReply } from "../instance/database-replies.ts";
import type { Handler } from "../instance/handler-types.ts";
import { type TenantContext, tenantContext } from "../instance/tenant-context.ts";
import type { Principal } from "../options/options.ts";
import { readLatestEvents } from "./latest-events.ts";
import { findIndexedIds } from "./lock-name-index.ts";
import { catchUpOnHistory } from "./process-events.ts";
import { readCheckpoint } from "./processing-checkpoint.ts";
import {
  createEventFilter,
  decodeEvents,
  type EventQuery,
  isIdAfter,
  PAGE_SIZE,
  readPagesBackward,
  type StreamEntries,
} from "./read-stream-entries.ts";

export const history: Handler<"history"> = async (c, { query: { since = 0, holder, ...search } }) => {
  const { service, principal } = c.var;
  const context = tenantContext(c);
  const { events, keepMs } = service.options.history;
  await catchUpOnHistory(context);
  const criteria = { ...search, events, since: Math.max(since, Date.now() - keepMs) };
  const foundEvents = await (holder === undefined
    ? findEvents(context, principal, criteria)
    : eventsOfHolder(context, principal, holder, criteria));
  return c.json({ events: orderEvents(foundEvents) });
};

interface EventSearchCriteria extends EventQuery {
  readonly since: number;
  readonly limit: number;
  readonly events: number;
}

/** Returns events newest first. A search by name includes events that busier locks pushed out of the history. */
async function findEvents(
  context: TenantContext,
  principal: Principal,
  search: EventSearchCriteria,
): Promise<LockEventBody[]> {
  const { since, limit, name } = search;
  const foundEvents = await searchHistory(context, principal, search);
  if (name === undefined || foundEvents.length >= limit) return foundEvents;
  const matchesFilter = createEventFilter(principal, search);
  const foundIds = new Set(foundEvents.map(({ id }) => id));
  const retainedEvents = (await readLatestEvents(context, name)).filter(
    (event) => !foundIds.has(event.id) && event.at >= since && matchesFilter(event),
  );
  return [...foundEvents, ...retainedEvents].sort((a, b) => (isIdAfter(a.id, b.id) ? -1 : 1)).slice(0, limit);
}

/** How many recent events to search before using the index, which may not have them yet. */
const MAX_UNINDEXED_EVENTS = 2000;

async function searchHistory(
  context: TenantContext,
  principal: Principal,
  search: EventSearchCriteria,
): Promise<LockEventBody[]> {
  const { since, limit, name, prefix = "", events } = search;
  const { db, keys } = context;
  const matchesFilter = createEventFilter(principal, search);
  const isUnfiltered = name === undefined && prefix === "" && principal.prefixes.includes("");
  const { at: indexedUpToId, read } = isUnfiltered ? { at: "", read: 0 } : await readCheckpoint(context);
  const foundEvents: LockEventBody[] = [];
  let readCount = 0;
  let oldestReadId = "";
  for await (const page of readPagesBackward(
    db,
    keys.events,
    since,
    isUnfiltered ? Math.min(limit, PAGE_SIZE) : PAGE_SIZE,
  )) {
    foundEvents.push(...page.events.filter(matchesFilter));
    if (foundEvents.length >= limit || page.isLastPage) return foundEvents.slice(0, limit);
    readCount += page.events.length;
    oldestReadId = page.from;
    const areOlderEventsIndexed =
      !isUnfiltered && readCount >= MAX_UNINDEXED_EVENTS && !isIdAfter(oldestReadId, indexedUpToId);
    if (areOlderEventsIndexed || !db.hasRequestBudget(1)) break;
  }
  const prefixes = principal.prefixes.flatMap((allowedPrefix) => intersectPrefixes(allowedPrefix, prefix));
  const names = (principal.names ?? []).filter((allowedName) => allowedName.startsWith(prefix));
  const indexQuery = name === undefined ? { names, prefixes } : { names: [name], prefixes: [] };
  const ids = await findIndexedIds(
    context,
    indexQuery,
    oldestReadId,
    { read, events },
    limit - foundEvents.length,
  );
  const recentIds = ids.filter((id) => Number.parseInt(id, 10) >= since);
  if (recentIds.length === 0) return foundEvents;
  const pipeline = db.redis.pipeline();
  for (const id of recentIds) pipeline.xrange(keys.events, id, id, 1);
  const olderEvents = (await awaitReply(pipeline.exec<StreamEntries[]>())).flatMap(decodeEvents);
  return [...foundEvents, ...olderEvents.filter(matchesFilter)];
}

const MAX_SEARCHED_EVENTS = 20_000;

async function eventsOfHolder(
  { db, keys }: TenantContext,
  principal: Principal,
  holder: string,
  search: EventSearchCriteria,
): Promise<LockEventBody[]> {
  const matchesFilter = createEventFilter(principal, search);
  const matchesHolder = holderFilter(holder);
  const attemptHashes = new Set<string | undefined>();
  const events: LockEventBody[] = [];
  let searchedCount = 0;
  for await (const page of readPagesBackward(db, keys.events, search.since)) {
    for (const event of page.events.filter(matchesFilter)) {
      events.push(event);
      const { holder: hash, holderName, type, actor, actorLabel } = event;
      // A force release's actor isn't the holder.
      const actorNames = type === "broken" ? [] : [actor, actorLabel];
      if (hash !== undefined && matchesHolder(hash, [holderName, ...actorNames])) attemptHashes.add(hash);
    }
    searchedCount += page.events.length;
    if (searchedCount >= MAX_SEARCHED_EVENTS || !db.hasRequestBudget(1)) break;
  }
  return events.filter((event) => attemptHashes.has(event.holder)).slice(0, search.limit);
}

/** Matches a hash prefix or whole words: `build-3` matches `build-3.example.com`, but not `build-30`. */
export function holderFilter(
  holderQuery: string,
): (hash: string | undefined, names: readonly (string | undefined)[]) => boolean {
  const searchText = holderQuery.toLowerCase();
  const escapedText = searchText.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
  const wholeWordPattern = new RegExp(`(?<![\\p{L}\\p{N}])${escapedText}(?![\\p{L}\\p{N}])`, "u");
  const isHash = /^[0-9a-f]{6,40}$/.test(searchText);
  return (hash, names) =>
    (isHash && hash?.startsWith(searchText) === true) ||
    names.some((name) => name !== undefined && wholeWordPattern.test(name.toLowerCase()));
}
