import { decodeName, encodeName } from "@holdfast/sdk/commands";
import { chunk } from "@holdfast/sdk/internal";
import { awaitReply } from "../instance/database-replies.ts";
import { mapPerService } from "../instance/service-state.ts";
import { crossTenantKeys, type TenantContext } from "../instance/tenant-context.ts";

/**
 * An index of a tenant's locks that may be in use, so listing them doesn't require a scan. It's a sorted set of names
 * scored by last known use. Requests and the scan add names; readers remove them.
 */

export const MAX_INDEXED_LOCKS = 50_000;
/** An instance waits at least this long before it records the same lock name, or the same tenant's activity, again. */
export const USAGE_WRITE_INTERVAL_MS = 60_000;
/**
 * How long a name stays in the index after it's written, even if the lock looks unused. Writes are throttled, so the
 * lock could be reacquired during this time without its name being written again.
 */
const MIN_RETENTION_MS = 2 * USAGE_WRITE_INTERVAL_MS;
const INDEX_TTL_MS = 31 * 86_400_000;
const NAMES_PER_COMMAND = 5000;
/** A member that keeps the set from becoming empty, which would remove its TTL. It isn't a valid lock name. */
const PLACEHOLDER_MEMBER = { member: "", score: Number.MAX_SAFE_INTEGER };

/**
 * When this instance last recorded each lock name and each tenant's activity. It's only used to throttle writes. If the
 * database loses those writes, the scan finds the locks and tenants again. After a database flush, the scan runs
 * immediately.
 */
const getLastWriteTimes = /* @__PURE__ */ mapPerService<number>(10_000);

/** Records that the tenant is active and these locks are in use, at most once per `intervalMs`. */
export async function recordUsage(
  context: TenantContext,
  names: readonly string[],
  intervalMs = USAGE_WRITE_INTERVAL_MS,
): Promise<void> {
  const { service, db, tenant } = context;
  const now = Date.now();
  const lastWriteTimes = getLastWriteTimes(service);
  const startedThrottleKeys: string[] = [];
  const tryStartThrottle = (throttleKey: string) => {
    const key = `${tenant ?? ""} ${throttleKey}`;
    if (now - (lastWriteTimes.get(key) ?? 0) < intervalMs) return false;
    lastWriteTimes.set(key, now);
    startedThrottleKeys.push(key);
    return true;
  };
  const newNames = names.filter((name) => tryStartThrottle(`name ${name}`));
  const isActivityDue = tryStartThrottle("activity");
  const pendingWrites: Promise<unknown>[] = [addNames(context, newNames, isActivityDue)];
  if (isActivityDue) {
    pendingWrites.push(db.redis.set(crossTenantKeys(service).activity, now, { px: INDEX_TTL_MS }));
    pendingWrites.push(dropOldestNames(context));
    if (tenant !== undefined) pendingWrites.push(addTenants(context, [tenant], now));
  }
  await Promise.all(pendingWrites).catch((error) => {
    for (const key of startedThrottleKeys) lastWriteTimes.delete(key);
    throw error;
  });
}

export async function addDiscoveredNames(context: TenantContext, names: readonly string[]): Promise<void> {
  if (names.length > 0) await awaitReply(addNames(context, names, true));
}

/**
 * @param activeAt - When the tenants were last active. If a tenant already has a later time stored, it keeps that time.
 */
export function addTenants({ service, db }: TenantContext, tenants: readonly string[], activeAt: number) {
  const { tenants: key } = crossTenantKeys(service);
  const members = tenants.map((member) => ({ score: activeAt, member })) as [SortedSetMember];
  const ttlMs = Math.max(INDEX_TTL_MS, service.options.history.keepMs);
  return db.redis
    .pipeline()
    .zadd(key, { gt: true }, ...members)
    .pexpire(key, ttlMs)
    .exec();
}

type SortedSetMember = typeof PLACEHOLDER_MEMBER;

/** Caps the index size even when nobody reads it. */
async function dropOldestNames({ db, keys }: TenantContext): Promise<void> {
  const cutoffRank = -MAX_INDEXED_LOCKS - 2;
  const [, cutoffAt] = await db.redis.zrange<string[]>(keys.locks, cutoffRank, cutoffRank, {
    withScores: true,
  });
  if (cutoffAt !== undefined) await db.redis.zremrangebyscore(keys.locks, 0, Number(cutoffAt));
}

/** @param shouldRefreshTtl - Whether to always set the index's TTL. If false, it's only set on a new index. */
async function addNames(
  { db, keys }: TenantContext,
  names: readonly string[],
  shouldRefreshTtl: boolean,
): Promise<void> {
  const members = [...new Set(names)].map((name) => ({ score: Date.now(), member: encodeName(name) }));
  const setTtl = () => db.redis.pexpire(keys.locks, INDEX_TTL_MS);
  const pendingWrites = chunk(members, NAMES_PER_COMMAND).map(async (batch) => {
    const addedCount = await db.redis.zadd(keys.locks, PLACEHOLDER_MEMBER, ...batch);
    // If more members were added than names, the placeholder was new, so this command created the index.
    if (!shouldRefreshTtl && Number(addedCount) > batch.length) await setTtl();
  });
  await Promise.all([...pendingWrites, shouldRefreshTtl && setTtl()]);
}

export async function readIndex({ db, keys }: TenantContext): Promise<Map<string, number>> {
  const namesAndScores = await awaitReply(
    db.redis.zrange<string[]>(keys.locks, -MAX_INDEXED_LOCKS - 1, -1, { withScores: true }),
  );
  const lastUsedAtByName = new Map<string, number>();
  for (let i = 0; i < namesAndScores.length; i += 2)
    lastUsedAtByName.set(decodeName(String(namesAndScores[i])), Number(namesAndScores[i + 1]));
  lastUsedAtByName.delete(PLACEHOLDER_MEMBER.member);
  return lastUsedAtByName;
}

/** Deletes by timestamp rather than by name, so a lock that was acquired and indexed in the meantime is kept. */
export async function pruneIndex(
  context: TenantContext,
  index: ReadonlyMap<string, number>,
  namesInUse: ReadonlySet<string>,
): Promise<void> {
  const cutoff = Date.now() - MIN_RETENTION_MS;
  const oldNames = [...index].filter(([, at]) => at <= cutoff).map(([name]) => name);
  const namesToKeep = oldNames.filter((name) => namesInUse.has(name));
  if (namesToKeep.length === oldNames.length) return;
  await addDiscoveredNames(context, namesToKeep);
  await awaitReply(context.db.redis.zremrangebyscore(context.keys.locks, 0, cutoff));
}
