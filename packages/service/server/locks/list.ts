import type { Inspection } from "@holdfast/sdk";
import { type ListedLock, storeConnection } from "@holdfast/sdk/commands";
import { ignoreUnreadable, inspection, listNamedLocks, listNames, SHOWN } from "@holdfast/sdk/internal";
import type { LockPageBody, LockRow } from "../../protocol/index.ts";
import { mayName } from "../accounts/permissions.ts";
import { inParts } from "../arrays.ts";
import type { Handler } from "../instance/context.ts";
import { timeLimits } from "../instance/limits.ts";
import { batchedLockStore, type TenantContext, tenantContext } from "../instance/tenant.ts";
import { isAfterName, wrongCursor } from "./cursor.ts";
import { toInspectionBodies } from "./inspect.ts";
import { isSorted, sortedLocks } from "./sorted-list.ts";

/** How many requests each database needs to run one more scan and then read the locks. */
const RESERVED_REQUESTS = 4;
const MAX_SCANNING_MS = 2000;
const MAX_KEYS_PER_SCAN = 10_000;
/** Maximum factor by which a scan's size grows. */
const MAX_GROWTH = 8;
/** Keeps each script execution short. */
const NAMES_PER_SCRIPT = 20;

/**
 * `GET /v1/locks`. Omits locks that the principal can't access.
 *
 * Sorted requests use the shared scan, which may miss locks. Unsorted requests run their own scan, because they come
 * from the client's `list()`, which has no way to report that locks may be missing.
 */
export const list: Handler<"list"> = async (c, { query }) => {
  const { prefix = "", cursor = "0", limit, details } = query;
  const context = tenantContext(c);
  if (isSorted(query)) {
    const page = await sortedLocks(c, query);
    if (!details) return c.json(page, 200);
    const { inspections } = await readInspections(
      context,
      page.locks.map(({ name }) => name),
    );
    return c.json({ ...page, inspections, asOf: Date.now() } satisfies LockPageBody, 200);
  }
  const { service, principal } = c.var;
  const allowed = narrowest([...principal.prefixes, ...(principal.names ?? [])], prefix);
  if (allowed === undefined) return c.json({ locks: [], asOf: Date.now() } satisfies LockPageBody, 200);
  // Reject a cursor from a different kind of list. That's either a cursor from a list sorted by name, or a multi-node
  // cursor when the service has only one database. Only multi-node cursors contain a dot.
  if (isAfterName(cursor) || (cursor.includes(".") && !service.nodes)) throw wrongCursor();
  const page = await scanPage(context, allowed, cursor, limit);
  const names = page.names.filter((name) => mayName(principal, name));
  const found = details ? await readInspections(context, names) : { locks: await readRows(context, names) };
  const next = page.cursor === "0" ? undefined : page.cursor;
  return c.json({ ...found, asOf: Date.now(), cursor: next } satisfies LockPageBody, 200);
};

/** Returns a prefix covering all names that are both requested and allowed, or `undefined` if there are none. */
function narrowest(allowed: readonly string[], wanted: string): string | undefined {
  if (allowed.some((prefix) => wanted.startsWith(prefix))) return wanted;
  const inside = allowed.filter((prefix) => prefix.startsWith(wanted));
  return inside.length > 1 ? wanted : inside[0];
}

async function scanPage(context: TenantContext, prefix: string, from: string, limit: number) {
  const store = batchedLockStore(context);
  const namespace = context.service.namespaceOf(context);
  const names = new Set<string>();
  let cursor = from;
  let count = limit;
  let scanned = 0;
  const { db } = context;
  const until = Date.now() + MAX_SCANNING_MS;
  do {
    const page = await listNames(store, namespace, { prefix, cursor, limit: count }, timeLimits());
    for (const name of page.names) names.add(name);
    cursor = page.cursor;
    scanned += count;
    if (cursor === "0" || names.size >= limit) break;
    const needed = Math.ceil(((limit - names.size) * scanned) / names.size);
    count = Math.min(needed, count * MAX_GROWTH, MAX_KEYS_PER_SCAN);
  } while (Date.now() < until && db.hasRequests(RESERVED_REQUESTS * db.lockStores.length));
  return { names: [...names], cursor };
}

async function readRows(context: TenantContext, names: readonly string[]): Promise<LockRow[]> {
  const store = batchedLockStore(context);
  const namespace = context.service.namespaceOf(context);
  const parts = inParts(names, NAMES_PER_SCRIPT).map((part) =>
    listNamedLocks(store, namespace, part, timeLimits()),
  );
  return (await Promise.all(parts)).flat().map(toRow);
}

function toRow({ serverNow, holder, ...lock }: ListedLock): LockRow {
  // Read the clock once, so `renewedAt` equals `since` for a lease that was never renewed.
  const aheadMs = Date.now() - serverNow;
  const local = (moment: number) => Math.max(0, Math.floor(moment + aheadMs));
  if (!holder) return lock;
  const { since, renewedAt = since, expiresAt } = holder;
  return {
    ...lock,
    holder: { ...holder, since: local(since), renewedAt: local(renewedAt), expiresAt: local(expiresAt) },
  };
}

/** Derives the rows from the inspections so both reflect the same moment. */
async function readInspections(context: TenantContext, names: readonly string[]) {
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  // Run a separate script for each lock, so each has enough time to find all of its departed waiters. The scripts are
  // still sent in one request.
  const reading = names.map(async (name) => {
    const reply = await commands.inspect(name, SHOWN, timeLimits()).catch(ignoreUnreadable);
    return reply && reply.kind !== "unused" ? [inspection(name, reply, Date.now())] : [];
  });
  const found = (await Promise.all(reading)).flat();
  return { locks: found.map(summarize), inspections: await toInspectionBodies(context, found) };
}

function summarize({
  name,
  kind = "mutex",
  capacity,
  used,
  holders,
  waiting,
  lastFence,
}: Inspection): LockRow {
  return { name, kind, capacity, used, holders: holders.length, waiting, lastFence };
}
