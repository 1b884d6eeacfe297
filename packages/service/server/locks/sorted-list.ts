import type { LockPageBody, routes } from "../../protocol/index.ts";
import { displayNameFromMetadata } from "../../protocol/shared-types.ts";
import { canAccessName } from "../accounts/permissions.ts";
import { holderFilter } from "../history/find-events.ts";
import type { HandlerInput, ServiceContext } from "../instance/handler-types.ts";
import { type TenantContext, tenantContext } from "../instance/tenant-context.ts";
import type { LockSnapshot } from "../inventory/lock-snapshot.ts";
import { readLocksCached } from "../inventory/read-locks.ts";
import { LOCK_COMPARATORS, toLockRows } from "./list-rows.ts";
import { cursorAfter, findStartIndex, invalidCursorProblem, isNameCursor } from "./sorted-list-cursor.ts";

type ListQuery = HandlerInput<typeof routes.list>["query"];

export function isSortedQuery({ sort, kind, contains, holder, queue }: ListQuery): boolean {
  return [sort, kind, contains, holder, queue].some((value) => value !== undefined);
}

export async function listSortedLocks(c: ServiceContext, query: ListQuery): Promise<LockPageBody> {
  const { sort = "name", kind, contains = "", holder, queue, prefix = "", cursor = "0", limit } = query;
  if (sort !== "name" && isNameCursor(cursor)) throw invalidCursorProblem();
  const context = tenantContext(c);
  const lockInventory = await readLocksCached(context);
  const searchText = contains.toLowerCase();
  const candidateLocks = lockInventory.locks.filter(
    (lock) =>
      lock.name.startsWith(prefix) &&
      lock.name.toLowerCase().includes(searchText) &&
      (kind === undefined || lock.kind === kind) &&
      (queue === undefined || lock.waiting > 0) &&
      canAccessName(c.get("principal"), lock.name),
  );
  const matchingLocks =
    holder === undefined ? candidateLocks : await filterByHolder(context, candidateLocks, holder);
  matchingLocks.sort(LOCK_COMPARATORS[sort]);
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
