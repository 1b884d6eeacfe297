import type { LockPageBody, routes } from "../../protocol/index.ts";
import { nameInMetadata } from "../../protocol/shared-types.ts";
import { mayName } from "../accounts/permissions.ts";
import { holderFilter } from "../history/find-events.ts";
import type { Input, ServiceContext } from "../instance/context.ts";
import { type TenantContext, tenantContext } from "../instance/tenant.ts";
import type { SeenLock } from "../inventory/lock-snapshot.ts";
import { viewLocks } from "../inventory/locks.ts";
import { cursorAfter, findStart, isAfterName, wrongCursor } from "./cursor.ts";
import { ORDERS, toRows } from "./list-rows.ts";

type SortedPage = Input<typeof routes.list>["query"];

export function isSorted({ sort, kind, contains, holder, queue }: SortedPage): boolean {
  return [sort, kind, contains, holder, queue].some((given) => given !== undefined);
}

export async function sortedLocks(c: ServiceContext, page: SortedPage): Promise<LockPageBody> {
  const { sort = "name", kind, contains = "", holder, queue, prefix = "", cursor = "0", limit } = page;
  if (sort !== "name" && isAfterName(cursor)) throw wrongCursor();
  const context = tenantContext(c);
  const all = await viewLocks(context);
  const text = contains.toLowerCase();
  const named = all.locks.filter(
    (lock) =>
      lock.name.startsWith(prefix) &&
      lock.name.toLowerCase().includes(text) &&
      (kind === undefined || lock.kind === kind) &&
      (queue === undefined || lock.waiting > 0) &&
      mayName(c.get("principal"), lock.name),
  );
  const found = holder === undefined ? named : await heldBy(context, named, holder);
  found.sort(ORDERS[sort]);
  const from = findStart(found, cursor);
  const rows = await toRows(context, found.slice(from, from + limit));
  const next = sort === "name" ? cursorAfter(rows.at(-1)?.name ?? "") : String(from + limit);
  return {
    locks: rows,
    asOf: Date.now(),
    total: found.length,
    complete: all.complete,
    readAt: all.readAt,
    scannedAt: all.scannedAt,
    ...(from + limit < found.length && { cursor: next }),
  };
}

async function heldBy(context: TenantContext, locks: readonly SeenLock[], text: string): Promise<SeenLock[]> {
  const isHolder = holderFilter(text);
  const rows = await toRows(
    context,
    locks.filter(({ holder }) => holder !== undefined),
  );
  const names = new Set(
    rows.flatMap(({ name, holder }) =>
      isHolder(holder?.hash, [nameInMetadata(holder?.metadata), holder?.actor]) ? [name] : [],
    ),
  );
  return locks.filter(({ name }) => names.has(name));
}
