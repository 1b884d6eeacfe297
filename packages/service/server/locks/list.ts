import { type ListedLock, storeConnection } from "@holdfast/sdk/commands";
import {
  chunk,
  INSPECT_LIMIT,
  ignoreUnreadable,
  listNamedLocks,
  listNames,
  toInspection,
} from "@holdfast/sdk/internal";
import type { InspectionBody, LockPageBody, LockRow } from "../../protocol/index.ts";
import { canAccessName } from "../accounts/permissions.ts";
import type { Handler } from "../instance/handler-types.ts";
import { timeLimits } from "../instance/store-request-limits.ts";
import { batchedLockStore, type TenantContext, tenantContext } from "../instance/tenant-context.ts";
import { toInspectionBodies } from "./inspect.ts";
import { isSortedQuery, listSortedLocks } from "./sorted-list.ts";
import { invalidCursorProblem, isNameCursor } from "./sorted-list-cursor.ts";

/** How many requests each database needs to run one more scan and then read the locks. */
const RESERVED_REQUESTS_PER_DB = 4;
const MAX_SCANNING_MS = 2000;
const MAX_KEYS_PER_SCAN = 10_000;
/** Maximum factor by which a scan's size grows. */
const MAX_SCAN_GROWTH_FACTOR = 8;
/** Keeps each script execution short. */
const NAMES_PER_SCRIPT = 20;

/**
 * `GET /v1/locks`. Omits locks that the principal can't access.
 *
 * Sorted requests use the shared scan, which may miss locks. Unsorted requests run their own scan, because they come
 * from the client's `list()`, which has no way to report that locks may be missing.
 */
export const listLocks: Handler<"list"> = async (c, { query }) => {
  const { prefix = "", cursor = "0", limit, details } = query;
  const context = tenantContext(c);
  if (isSortedQuery(query)) {
    const page = await listSortedLocks(c, query);
    if (!details) return c.json(page, 200);
    const { inspections } = await readInspections(
      context,
      page.locks.map(({ name }) => name),
    );
    return c.json({ ...page, inspections, asOf: Date.now() } satisfies LockPageBody, 200);
  }
  const { service, principal } = c.var;
  const scanPrefix = narrowestPrefix([...principal.prefixes, ...(principal.names ?? [])], prefix);
  if (scanPrefix === undefined) return c.json({ locks: [], asOf: Date.now() } satisfies LockPageBody, 200);
  // Reject a cursor from a different kind of list. That's either a cursor from a list sorted by name, or a multi-node
  // cursor when the service has only one database. Only multi-node cursors contain a dot.
  if (isNameCursor(cursor) || (cursor.includes(".") && !service.nodes)) throw invalidCursorProblem();
  const page = await scanPage(context, scanPrefix, cursor, limit);
  const names = page.names.filter((name) => canAccessName(principal, name));
  const pageContents = details
    ? await readInspections(context, names)
    : { locks: await readLockRows(context, names) };
  const nextCursor = page.cursor === "0" ? undefined : page.cursor;
  return c.json({ ...pageContents, asOf: Date.now(), cursor: nextCursor } satisfies LockPageBody, 200);
};

/** Returns a prefix covering all names that are both requested and allowed, or `undefined` if there are none. */
function narrowestPrefix(allowedPrefixes: readonly string[], requestedPrefix: string): string | undefined {
  if (allowedPrefixes.some((prefix) => requestedPrefix.startsWith(prefix))) return requestedPrefix;
  const nestedPrefixes = allowedPrefixes.filter((prefix) => prefix.startsWith(requestedPrefix));
  return nestedPrefixes.length > 1 ? requestedPrefix : nestedPrefixes[0];
}

async function scanPage(context: TenantContext, prefix: string, startCursor: string, limit: number) {
  const store = batchedLockStore(context);
  const namespace = context.service.namespaceOf(context);
  const names = new Set<string>();
  let cursor = startCursor;
  let keysPerScan = limit;
  let scannedKeyCount = 0;
  const { db } = context;
  const deadline = Date.now() + MAX_SCANNING_MS;
  do {
    const page = await listNames(store, namespace, { prefix, cursor, limit: keysPerScan }, timeLimits());
    for (const name of page.names) names.add(name);
    cursor = page.cursor;
    scannedKeyCount += keysPerScan;
    if (cursor === "0" || names.size >= limit) break;
    const estimatedKeysNeeded = Math.ceil(((limit - names.size) * scannedKeyCount) / names.size);
    keysPerScan = Math.min(estimatedKeysNeeded, keysPerScan * MAX_SCAN_GROWTH_FACTOR, MAX_KEYS_PER_SCAN);
  } while (Date.now() < deadline && db.hasRequestBudget(RESERVED_REQUESTS_PER_DB * db.lockStores.length));
  return { names: [...names], cursor };
}

async function readLockRows(context: TenantContext, names: readonly string[]): Promise<LockRow[]> {
  const store = batchedLockStore(context);
  const namespace = context.service.namespaceOf(context);
  const batches = chunk(names, NAMES_PER_SCRIPT).map((batch) =>
    listNamedLocks(store, namespace, batch, timeLimits()),
  );
  return (await Promise.all(batches)).flat().map(toLockRow);
}

function toLockRow({ serverNow, holder, ...lock }: ListedLock): LockRow {
  // Read the clock once, so `renewedAt` equals `since` for a lease that was never renewed.
  const clockOffsetMs = Date.now() - serverNow;
  const toServiceTime = (timestamp: number) => Math.max(0, Math.floor(timestamp + clockOffsetMs));
  if (!holder) return lock;
  const { since, renewedAt = since, expiresAt } = holder;
  return {
    ...lock,
    holder: {
      ...holder,
      since: toServiceTime(since),
      renewedAt: toServiceTime(renewedAt),
      expiresAt: toServiceTime(expiresAt),
    },
  };
}

/** Derives the rows from the inspections so both reflect the same moment. */
async function readInspections(context: TenantContext, names: readonly string[]) {
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  // Run a separate script for each lock, so each has enough time to find all of its departed waiters. The scripts are
  // still sent in one request.
  const pendingInspections = names.map(async (name) => {
    const reply = await commands.inspect(name, INSPECT_LIMIT, timeLimits()).catch(ignoreUnreadable);
    return reply && reply.kind !== "unused" ? [toInspection(name, reply, Date.now())] : [];
  });
  const inspections = (await Promise.all(pendingInspections)).flat();
  const bodies = await toInspectionBodies(context, inspections);
  return { locks: bodies.map(inspectionToRow), inspections: bodies };
}

function inspectionToRow({
  name,
  kind = "mutex",
  capacity,
  used,
  holders,
  unlistedHolders = 0,
  waiting,
  lastFence,
}: InspectionBody): LockRow {
  return { name, kind, capacity, used, holders: holders.length + unlistedHolders, waiting, lastFence };
}
