import type { LockEventBody } from "../../protocol/index.ts";
import { intersectPrefixes } from "../accounts/permissions.ts";
import type { Handler } from "../instance/context.ts";
import { awaitReply } from "../instance/database.ts";
import { type TenantContext, tenantContext } from "../instance/tenant.ts";
import type { Principal } from "../options/options.ts";
import {
  createFilter,
  decodeEvents,
  type Entries,
  type EventQuery,
  isAfter,
  PAGE_SIZE,
  readPagesBackward,
} from "./entries.ts";
import { readLatest } from "./latest-events.ts";
import { indexedIds } from "./name-index.ts";
import { readPosition } from "./position.ts";
import { catchUp } from "./processing.ts";

export const history: Handler<"history"> = async (c, { query: { since = 0, holder, ...search } }) => {
  const { service, principal } = c.var;
  const context = tenantContext(c);
  const { events, keepMs } = service.options.history;
  await catchUp(context);
  const criteria = { ...search, events, since: Math.max(since, Date.now() - keepMs) };
  const found = await (holder === undefined
    ? findEvents(context, principal, criteria)
    : eventsOfHolder(context, principal, holder, criteria));
  return c.json({ events: sortChronologically(found) });
};

interface Search extends EventQuery {
  readonly since: number;
  readonly limit: number;
  readonly events: number;
}

/** Returns events newest first. A search by name includes events that busier locks pushed out of the history. */
async function findEvents(
  context: TenantContext,
  principal: Principal,
  search: Search,
): Promise<LockEventBody[]> {
  const { since, limit, name } = search;
  const found = await searchHistory(context, principal, search);
  if (name === undefined || found.length >= limit) return found;
  const matchesFilter = createFilter(principal, search);
  const foundIds = new Set(found.map(({ id }) => id));
  const retainedEvents = (await readLatest(context, name)).filter(
    (event) => !foundIds.has(event.id) && event.at >= since && matchesFilter(event),
  );
  return [...found, ...retainedEvents].sort((a, b) => (isAfter(a.id, b.id) ? -1 : 1)).slice(0, limit);
}

/** How many recent events to search before using the index, which may not have them yet. */
const MAX_UNINDEXED_EVENTS = 2000;

async function searchHistory(
  context: TenantContext,
  principal: Principal,
  search: Search,
): Promise<LockEventBody[]> {
  const { since, limit, name, prefix = "", events } = search;
  const { db, keys } = context;
  const matchesFilter = createFilter(principal, search);
  const isUnfiltered = name === undefined && prefix === "" && principal.prefixes.includes("");
  const { at: indexedUpToId, read } = isUnfiltered ? { at: "", read: 0 } : await readPosition(context);
  const found: LockEventBody[] = [];
  let readCount = 0;
  let end = "";
  for await (const page of readPagesBackward(
    db,
    keys.events,
    since,
    isUnfiltered ? Math.min(limit, PAGE_SIZE) : PAGE_SIZE,
  )) {
    found.push(...page.events.filter(matchesFilter));
    if (found.length >= limit || page.isLast) return found.slice(0, limit);
    readCount += page.events.length;
    end = page.from;
    const isIndexed = !isUnfiltered && readCount >= MAX_UNINDEXED_EVENTS && !isAfter(end, indexedUpToId);
    if (isIndexed || !db.hasRequestBudget(1)) break;
  }
  const prefixes = principal.prefixes.flatMap((allowed) => intersectPrefixes(allowed, prefix));
  const names = (principal.names ?? []).filter((allowed) => allowed.startsWith(prefix));
  const query = name === undefined ? { names, prefixes } : { names: [name], prefixes: [] };
  const ids = await indexedIds(context, query, end, { read, events }, limit - found.length);
  const recent = ids.filter((id) => Number.parseInt(id, 10) >= since);
  if (recent.length === 0) return found;
  const pipeline = db.redis.pipeline();
  for (const id of recent) pipeline.xrange(keys.events, id, id, 1);
  const older = (await awaitReply(pipeline.exec<Entries[]>())).flatMap(decodeEvents);
  return [...found, ...older.filter(matchesFilter)];
}

const MAX_SEARCHED_EVENTS = 20_000;

async function eventsOfHolder(
  { db, keys }: TenantContext,
  principal: Principal,
  holder: string,
  search: Search,
): Promise<LockEventBody[]> {
  const matchesFilter = createFilter(principal, search);
  const isHolder = holderFilter(holder);
  const attempts = new Set<string | undefined>();
  const events: LockEventBody[] = [];
  let searchedCount = 0;
  for await (const page of readPagesBackward(db, keys.events, search.since)) {
    for (const event of page.events.filter(matchesFilter)) {
      events.push(event);
      const { holder: hash, holderName, type, actor, actorLabel } = event;
      // A force release's actor isn't the holder.
      const actorNames = type === "broken" ? [] : [actor, actorLabel];
      if (hash !== undefined && isHolder(hash, [holderName, ...actorNames])) attempts.add(hash);
    }
    searchedCount += page.events.length;
    if (searchedCount >= MAX_SEARCHED_EVENTS || !db.hasRequestBudget(1)) break;
  }
  return events.filter((event) => attempts.has(event.holder)).slice(0, search.limit);
}

/** Matches a hash prefix or whole words: `build-3` matches `build-3.example.com`, but not `build-30`. */
export function holderFilter(
  text: string,
): (hash: string | undefined, names: readonly (string | undefined)[]) => boolean {
  const searchText = text.toLowerCase();
  const escaped = searchText.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
  const wholeWordPattern = new RegExp(`(?<![\\p{L}\\p{N}])${escaped}(?![\\p{L}\\p{N}])`, "u");
  const isHash = /^[0-9a-f]{6,40}$/.test(searchText);
  return (hash, names) =>
    (isHash && hash?.startsWith(searchText) === true) ||
    names.some((name) => name !== undefined && wholeWordPattern.test(name.toLowerCase()));
}

/**
 * Sorts oldest first. A crashed holder's `expired` event is recorded late, so it's moved back to between that holder's
 * `acquired` event and the next holder's.
 */
function sortChronologically(latestFirst: readonly LockEventBody[]): LockEventBody[] {
  const ordered = latestFirst.filter(({ type }) => type !== "expired").reverse();
  for (const event of latestFirst.filter(({ type }) => type === "expired").reverse())
    ordered.splice(findPosition(event, ordered), 0, event);
  return ordered;
}

function findPosition(expired: LockEventBody, events: readonly LockEventBody[]): number {
  const { name, holder, at, fence = Number.POSITIVE_INFINITY } = expired;
  const isGrant = (event: LockEventBody) => event.type === "acquired" && event.name === name;
  const acquiredIndex = events.findIndex((event) => isGrant(event) && event.holder === holder);
  /**
   * Whether the event is a later exclusive grant of this lock. Compares fencing tokens instead of times, because the
   * database clock may have moved backward.
   */
  const isLaterGrant = (event: LockEventBody) =>
    isGrant(event) && event.mode !== "shared" && (event.fence ?? 0) > fence;
  const nextIndex = events.findIndex(
    (event, i) => i > acquiredIndex && (event.at > at || isLaterGrant(event)),
  );
  return nextIndex < 0 ? events.length : nextIndex;
}
