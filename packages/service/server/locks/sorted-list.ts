import type { LockPageBody, routes } from "../../protocol/index.ts";
import { displayNameFromMetadata } from "../../protocol/shared-types.ts";
import { canAccessName } from "../accounts/permissions.ts";
import { holderFilter } from "../history/find-events.ts";
import type { HandlerInput, ServiceContext } from "../instance/handler-types.ts";
import { type TenantContext, tenantContext } from "../instance/tenant-context.ts";
import type { LockSnapshot } from "../inventory/lock-snapshot.ts";
import { type CachedLockInventory, readLocksCached } from "../inventory/read-locks.ts";
import type { Principal } from "../options/options.ts";
import { LOCK_COMPARATORS, toLockRows } from "./list-rows.ts";
import { cursorAfter, findStartIndex, invalidCursorProblem, isNameCursor } from "./sorted-list-cursor.ts";

type ListQuery = HandlerInput<typeof routes.list>["query"];

export function isSortedQuery({ sort, kind, contains, holder, queue }: ListQuery): boolean {
  return [sort, kind, contains, holder, queue].some((value) => value !== undefined);
}

export async function listSortedLocks(c: ServiceContext, query: ListQuery): Promise<LockPageBody> {
  const { sort = "name", cursor = "0", limit } = query;
  if (sort !== "name" && isNameCursor(cursor)) throw invalidCursorProblem();
  const context = tenantContext(c);
  const lockInventory = await readLocksCached(context);
  const matchingLocks = await selectLocksCached(context, c.get("principal"), lockInventory, query);
  const startIndex = findStartIndex(matchingLocks, cursor);
  const rows = await toLockRows(context, matchingLocks.slice(startIndex, startIndex + limit));
  const nextCursor = sort === "name" ? cursorAfter(rows.at(-1)?.name ?? "") : String(startIndex + limit);
  return {
    locks: rows,
    asOf: Date.now(),
    total: matchingLocks.length,
    complete: lockInventory.complete,
    readAt: lockInventory.readAt,
    scannedAt: lockInventory.scannedAt,
    ...(startIndex + limit < matchingLocks.length && { cursor: nextCursor }),
  };
}

/** Filters and sorts once per cached inventory. Otherwise each page would cost as much as the whole list. */
async function selectLocksCached(
  context: TenantContext,
  principal: Principal,
  { locks: allLocks, lists }: CachedLockInventory,
  { sort = "name", kind, contains = "", holder, queue, prefix = "" }: ListQuery,
): Promise<readonly LockSnapshot[]> {
  const key = JSON.stringify([
    principal.prefixes,
    principal.names,
    sort,
    kind,
    contains,
    holder,
    queue,
    prefix,
  ]);
  const cachedLocks = lists.get(key);
  if (cachedLocks) return cachedLocks;
  const searchText = contains.toLowerCase();
  const candidateLocks = allLocks.filter(
    (lock) =>
      lock.name.startsWith(prefix) &&
      lock.name.toLowerCase().includes(searchText) &&
      (kind === undefined || lock.kind === kind) &&
      (queue === undefined || lock.waiting > 0) &&
      canAccessName(principal, lock.name),
  );
  const locks = holder === undefined ? candidateLocks : await filterByHolder(context, candidateLocks, holder);
  lists.set(key, locks.sort(LOCK_COMPARATORS[sort]));
  return locks;
}

async function filterByHolder(
  context: TenantContext,
  locks: readonly LockSnapshot[],
  searchText: string,
): Promise<LockSnapshot[]> {
  const matchesHolder = holderFilter(searchText);
  const rows = await toLockRows(
    context,
    locks.filter(({ holder }) => holder !== undefined),
  );
  const names = new Set(
    rows.flatMap(({ name, holder }) =>
      matchesHolder(holder?.hash, [displayNameFromMetadata(holder?.metadata), holder?.actor]) ? [name] : [],
    ),
  );
  return locks.filter(({ name }) => names.has(name));
}
