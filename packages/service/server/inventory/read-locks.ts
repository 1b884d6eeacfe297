import { type RecordedLock, readRecord } from "@holdfast/sdk/commands";
import { buildLockKeys, chunk, listNamedLocks } from "@holdfast/sdk/internal";
import { BoundedMap } from "../instance/bounded-map.ts";
import { awaitReply } from "../instance/database-replies.ts";
import { cachePerTenant } from "../instance/per-tenant-cache.ts";
import { timeLimits } from "../instance/store-request-limits.ts";
import { batchedLockStore, type TenantContext } from "../instance/tenant-context.ts";
import { advanceScan, SCAN_STEP_INTERVALS, type ScanStatus } from "./database-scan.ts";
import { addInspectionDetails, type HolderSelection } from "./inspect-locks.ts";
import { MAX_INDEXED_LOCKS, pruneIndex, readIndex } from "./lock-index.ts";
import type { LockSnapshot } from "./lock-snapshot.ts";

/** Reading just one page of locks isn't enough, because the lock with the longest queue could be on another page. */
export interface LockInventory {
  readonly locks: readonly LockSnapshot[];
  readonly readAt: number;
  /** See {@link ScanStatus}. */
  readonly scannedAt: number | undefined;
  /** Whether all known names were read. */
  readonly hasReadAllNames: boolean;
  readonly complete: boolean;
}

/** Database requests needed to read locks and jobs after the scan. */
export const REQUESTS_PER_INVENTORY_READ = 16;
const NAMES_PER_REQUEST = 10_000;
/** An MGET is billed as one command, but blocks the server while it runs. */
const NAMES_PER_MGET = 1000;
/** Scripts must finish quickly. */
const NAMES_PER_SCRIPT = 50;
/**
 * A result is cached for this long multiplied by its number of locks. Results with up to `MAX_UNCACHED_LOCKS` locks
 * aren't cached, so new locks appear immediately.
 */
const CACHE_MS_PER_LOCK = 0.5;
const MAX_UNCACHED_LOCKS = 200;
const MAX_CACHED_LISTS = 8;

export interface LockSelection {
  readonly locks: readonly LockSnapshot[];
  /** False if the filter couldn't check every holder. */
  readonly complete: boolean;
}

export interface CachedLockInventory extends LockInventory {
  readonly scan: ScanStatus;
  /** Filtered and sorted copies of `locks`, which expire with it. */
  readonly lists: Map<string, LockSelection>;
}

export const readLocksCached = /* @__PURE__ */ cachePerTenant<CachedLockInventory>(
  async (context) => {
    const scan = await advanceScan(context, SCAN_STEP_INTERVALS.viewer, REQUESTS_PER_INVENTORY_READ);
    return {
      ...(await readLocks(context, scan, "ending first")),
      scan,
      lists: new BoundedMap(MAX_CACHED_LISTS),
    };
  },
  ({ locks }) => (locks.length > MAX_UNCACHED_LOCKS ? locks.length * CACHE_MS_PER_LOCK : 0),
);

export async function readLocks(
  context: TenantContext,
  scan: ScanStatus,
  holderSelection: HolderSelection,
): Promise<LockInventory> {
  const readAt = Date.now();
  const lockIndex = scan.exact ? undefined : await readIndex(context);
  const names = [...(lockIndex?.keys() ?? scan.exact?.get(context.tenant)?.locks ?? [])];
  let existingLocks: LockSnapshot[] = [];
  let readCount = 0;
  for (const batch of chunk(names, NAMES_PER_REQUEST)) {
    if (readCount > 0 && !context.db.hasRequestBudget(1)) break;
    existingLocks = existingLocks.concat(await readNamedLocks(context, batch));
    readCount += batch.length;
  }
  const locksInUse = existingLocks.filter(({ holders, waiting }) => holders > 0 || waiting > 0);
  const canPruneIndex = lockIndex !== undefined && readCount === names.length;
  const [locks] = await Promise.all([
    addInspectionDetails(context, locksInUse, holderSelection),
    // Prune only names that have no record. A released lock keeps its record for a minute. If pruning fails, the next
    // reader can do it.
    canPruneIndex &&
      pruneIndex(context, lockIndex, new Set(existingLocks.map(({ name }) => name))).catch(() => {}),
  ]);
  const hasReadAllNames = readCount === names.length && names.length < MAX_INDEXED_LOCKS;
  return {
    locks,
    readAt,
    scannedAt: scan.scannedAt,
    hasReadAllNames,
    complete: hasReadAllNames && scan.complete,
  };
}

/** Reads the named locks, omitting those that don't exist. */
export function readNamedLocks(context: TenantContext, names: readonly string[]): Promise<LockSnapshot[]> {
  return (context.service.nodes ? readWithScript : readLockRecords)(context, names);
}

async function readLockRecords(context: TenantContext, names: readonly string[]): Promise<LockSnapshot[]> {
  const namespace = context.service.namespaceOf(context);
  const keys = names.map((name) => buildLockKeys(namespace, name)[0] ?? "");
  const pipeline = context.db.redis.pipeline().time();
  for (const batch of chunk(keys, NAMES_PER_MGET)) pipeline.mget(...batch);
  const [[seconds, micros], ...batches] = await awaitReply(
    pipeline.exec<[[string, string], ...(string | null)[][]]>(),
  );
  const serverNow = Number(seconds) * 1000 + Math.floor(Number(micros) / 1000);
  const clockOffsetMs = Date.now() - serverNow;
  return batches.flat().flatMap((recordText, i) => {
    try {
      const lock = readRecord(namespace, keys[i] ?? "", recordText ?? "", serverNow);
      return lock ? [withServiceTimes(lock, clockOffsetMs)] : [];
    } catch {
      return []; // This value isn't a valid lock record. Skip it, so the other locks are still returned.
    }
  });
}

function withServiceTimes(
  { holder, waitingSince, ...lock }: RecordedLock,
  clockOffsetMs: number,
): LockSnapshot {
  const toServiceTime = (at: number | undefined) => (at === undefined ? undefined : at + clockOffsetMs);
  return {
    ...lock,
    waitingSince: toServiceTime(waitingSince),
    joinedAt: waitingSince,
    holder: holder && {
      ...holder,
      hash: undefined,
      since: Math.floor(holder.fence / 1000) + clockOffsetMs,
      renewedAt: toServiceTime(holder.renewedAt),
      expiresAt: holder.expiresAt + clockOffsetMs,
    },
  };
}

/** Returns locks by name, with exact holder counts. A record only has the total weight of its older holders. */
export async function summarizeLocks(
  context: TenantContext,
  names: readonly string[],
): Promise<Map<string, LockSnapshot>> {
  return new Map((await readWithScript(context, names)).map((lock) => [lock.name, lock]));
}

/** Costs more than reading records, but also works on a quorum, where a lock has no single record. */
async function readWithScript(context: TenantContext, names: readonly string[]): Promise<LockSnapshot[]> {
  const store = batchedLockStore(context);
  const namespace = context.service.namespaceOf(context);
  const batches = chunk(names, NAMES_PER_SCRIPT).map((batch) =>
    listNamedLocks(store, namespace, batch, timeLimits()),
  );
  return (await Promise.all(batches)).flat().map(({ serverNow, holder, ...lock }) => {
    const toServiceTime = (at: number) => Math.floor(at + Date.now() - serverNow);
    return {
      ...lock,
      waitingSince: undefined,
      holder: holder && {
        ...holder,
        attempt: undefined,
        since: toServiceTime(holder.since),
        renewedAt: holder.renewedAt && toServiceTime(holder.renewedAt),
        expiresAt: toServiceTime(holder.expiresAt),
      },
    };
  });
}
