import type { LockPageBody, routes } from "../../protocol/index.ts";
import { displayNameFromMetadata } from "../../protocol/shared-types.ts";
import { canAccessName } from "../accounts/permissions.ts";
import { holderFilter } from "../history/find-events.ts";
import type { Input, ServiceContext } from "../instance/context.ts";
import { type TenantContext, tenantContext } from "../instance/tenant.ts";
import type { LockSnapshot } from "../inventory/lock-snapshot.ts";
import { readLocksCached } from "../inventory/locks.ts";
import { cursorAfter, findStartIndex, invalidCursorProblem, isNameCursor } from "./cursor.ts";
import { LOCK_COMPARATORS, toRows } from "./list-rows.ts";

type ListQuery = Input<typeof routes.list>["query"];

export function isSortedQuery({ sort, kind, contains, holder, queue }: ListQuery): boolean {
  return [sort, kind, contains, holder, queue].some((value) => value !== undefined);
}

export async function sortedLocks(c: ServiceContext, query: ListQuery): Promise<LockPageBody> {
  const { sort = "name", kind, contains = "", holder, queue, prefix = "", cursor = "0", limit } = query;
  if (sort !== "name" && isNameCursor(cursor)) throw invalidCursorProblem();
  const context = tenantContext(c);
  const allLocks = await readLocksCached(context);
  const searchText = contains.toLowerCase();
  const candidates = allLocks.locks.filter(
    (lock) =>
      lock.name.startsWith(prefix) &&
      lock.name.toLowerCase().includes(searchText) &&
      (kind === undefined || lock.kind === kind) &&
      (queue === undefined || lock.waiting > 0) &&
      canAccessName(c.get("principal"), lock.name),
  );
  const matches = holder === undefined ? candidates : await filterByHolder(context, candidates, holder);
  matches.sort(LOCK_COMPARATORS[sort]);
  const startIndex = findStartIndex(matches, cursor);
  const rows = await toRows(context, matches.slice(startIndex, startIndex + limit));
  const nextCursor = sort === "name" ? cursorAfter(rows.at(-1)?.name ?? "") : String(startIndex + limit);
  return {
    locks: rows,
    asOf: Date.now(),
    total: matches.length,
    complete: allLocks.complete,
    readAt: allLocks.readAt,
    scannedAt: allLocks.scannedAt,
    ...(startIndex + limit < matches.length && { cursor: nextCursor }),
  };
}

async function filterByHolder(
  context: TenantContext,
  locks: readonly LockSnapshot[],
  searchText: string,
): Promise<LockSnapshot[]> {
  const isHolder = holderFilter(searchText);
  const rows = await toRows(
    context,
    locks.filter(({ holder }) => holder !== undefined),
  );
  const names = new Set(
    rows.flatMap(({ name, holder }) =>
      isHolder(holder?.hash, [displayNameFromMetadata(holder?.metadata), holder?.actor]) ? [name] : [],
    ),
  );
  return locks.filter(({ name }) => names.has(name));
}
