import type { LockPageBody, routes } from "../../protocol/index.ts";
import { canAccessName } from "../accounts/permissions.ts";
import type { HandlerInput, ServiceContext } from "../instance/handler-types.ts";
import { type TenantContext, tenantContext } from "../instance/tenant-context.ts";
import { withOldestHolders } from "../inventory/inspect-locks.ts";
import { isOldestHolderUnknown, type LockSnapshot } from "../inventory/lock-snapshot.ts";
import {
  type CachedLockInventory,
  type LockSelection,
  readLocksCached,
  summarizeLocks,
} from "../inventory/read-locks.ts";
import type { Principal } from "../options/options.ts";
import { filterByHolder } from "./filter-by-holder.ts";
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
  const { locks: matchingLocks, complete } = await selectLocksCached(
    context,
    c.get("principal"),
    lockInventory,
    query,
  );
  const startIndex = findStartIndex(matchingLocks, cursor);
  const pageLocks = matchingLocks.slice(startIndex, startIndex + limit);
  // A row keeps the holder that it was filtered or sorted by. Otherwise it shows the oldest, which may be stuck.
  const keepsHolder = query.holder !== undefined || sort === "held" || sort === "ends";
  const shownLocks = keepsHolder ? pageLocks : await withOldestHolders(context, pageLocks);
  const rows = await toLockRows(context, await withAllHoldersCounted(context, shownLocks));
  const nextCursor = sort === "name" ? cursorAfter(rows.at(-1)?.name ?? "") : String(startIndex + limit);
  return {
    locks: rows,
    asOf: Date.now(),
    total: matchingLocks.length,
    complete: lockInventory.complete && complete,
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
): Promise<LockSelection> {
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
  const cachedSelection = lists.get(key);
  if (cachedSelection) return cachedSelection;
  const searchText = contains.toLowerCase();
  const candidateLocks = allLocks.filter(
    (lock) =>
      lock.name.startsWith(prefix) &&
      lock.name.toLowerCase().includes(searchText) &&
      (kind === undefined || lock.kind === kind) &&
      (queue === undefined || lock.waiting > 0) &&
      canAccessName(principal, lock.name),
  );
  const { locks, complete } =
    holder === undefined
      ? {
          locks: sort === "held" ? await withOldestHolders(context, candidateLocks) : candidateLocks,
          complete: true,
        }
      : await filterByHolder(context, candidateLocks, holder);
  const selection = { locks: locks.toSorted(LOCK_COMPARATORS[sort]), complete };
  lists.set(key, selection);
  return selection;
}

/**
 * A shared lock's record names only its newest holders, and has just the total weight of the rest. So its count can be
 * too high, and it may name no holder at all.
 */
async function withAllHoldersCounted(
  context: TenantContext,
  locks: readonly LockSnapshot[],
): Promise<LockSnapshot[]> {
  const sharedLockNames = locks.filter(isOldestHolderUnknown).map(({ name }) => name);
  const summaries = await summarizeLocks(context, sharedLockNames);
  return locks.map((lock) => {
    const { holders, used, holder } = summaries.get(lock.name) ?? lock;
    return { ...lock, holders, used, holder: lock.holder ?? holder };
  });
}
