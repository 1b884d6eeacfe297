import { decodeName, encodeName } from "@holdfast/sdk/commands";
import { chunk } from "../arrays.ts";
import { awaitReply } from "../instance/database.ts";
import { mapPerService } from "../instance/service.ts";
import { sharedKeys, type TenantContext } from "../instance/tenant.ts";

/**
 * An index of a tenant's locks that may be in use, so listing them doesn't require a scan. It's a sorted set of names
 * scored by last known use. Requests and the scan add names; readers remove them.
 */

export const MAX_LOCKS = 50_000;
/** An instance waits at least this long before it records the same lock name, or the same tenant's activity, again. */
export const RECORD_INTERVAL_MS = 60_000;
/**
 * How long a name stays in the index after it's written, even if the lock looks unused. Writes are throttled, so the
 * lock could be reacquired during this time without its name being written again.
 */
const MIN_RETENTION_MS = 2 * RECORD_INTERVAL_MS;
const TTL_MS = 31 * 86_400_000;
const NAMES_PER_COMMAND = 5000;
/** A member that keeps the set from becoming empty, which would remove its TTL. It isn't a valid lock name. */
const PLACEHOLDER = { member: "", score: Number.MAX_SAFE_INTEGER };

/**
 * When this instance last recorded each lock name and each tenant's activity. It's only used to throttle writes. If the
 * database loses those writes, the scan finds the locks and tenants again. After a database flush, the scan runs
 * immediately.
 */
const lastRecordedTimes = /* @__PURE__ */ mapPerService<number>(10_000);

/** Records that the tenant is active and these locks are in use, at most once per `intervalMs`. */
export async function recordUsage(
  context: TenantContext,
  names: readonly string[],
  intervalMs = RECORD_INTERVAL_MS,
): Promise<void> {
  const { service, db, tenant } = context;
  const now = Date.now();
  const recordedAt = lastRecordedTimes(service);
  const markedKeys: string[] = [];
  const isDue = (subject: string) => {
    const key = `${tenant ?? ""} ${subject}`;
    if (now - (recordedAt.get(key) ?? 0) < intervalMs) return false;
    recordedAt.set(key, now);
    markedKeys.push(key);
    return true;
  };
  const newNames = names.filter((name) => isDue(`name ${name}`));
  const isActivityDue = isDue("activity");
  const writes: Promise<unknown>[] = [addNames(context, newNames, isActivityDue)];
  if (isActivityDue) {
    writes.push(db.redis.set(sharedKeys(service).activity, now, { px: TTL_MS }));
    writes.push(dropOldest(context));
    if (tenant !== undefined) writes.push(addTenants(context, [tenant], now));
  }
  await Promise.all(writes).catch((error) => {
    for (const key of markedKeys) recordedAt.delete(key);
    throw error;
  });
}

export async function addFoundNames(context: TenantContext, names: readonly string[]): Promise<void> {
  if (names.length > 0) await awaitReply(addNames(context, names, true));
}

/** @param at - When the tenants were last active. If a tenant already has a later time stored, it keeps that time. */
export function addTenants({ service, db }: TenantContext, tenants: readonly string[], at: number) {
  const { tenants: key } = sharedKeys(service);
  const members = tenants.map((member) => ({ score: at, member })) as [Member];
  const ttlMs = Math.max(TTL_MS, service.options.history.keepMs);
  return db.redis
    .pipeline()
    .zadd(key, { gt: true }, ...members)
    .pexpire(key, ttlMs)
    .exec();
}

type Member = typeof PLACEHOLDER;

/** Caps the index size even when nobody reads it. */
async function dropOldest({ db, keys }: TenantContext): Promise<void> {
  const rank = -MAX_LOCKS - 2;
  const [, at] = await db.redis.zrange<string[]>(keys.locks, rank, rank, { withScores: true });
  if (at !== undefined) await db.redis.zremrangebyscore(keys.locks, 0, Number(at));
}

/** @param refreshTtl - Whether to always set the index's TTL. If false, it's only set on a new index. */
async function addNames(
  { db, keys }: TenantContext,
  names: readonly string[],
  refreshTtl: boolean,
): Promise<void> {
  const members = [...new Set(names)].map((name) => ({ score: Date.now(), member: encodeName(name) }));
  const setTtl = () => db.redis.pexpire(keys.locks, TTL_MS);
  const writes = chunk(members, NAMES_PER_COMMAND).map(async (batch) => {
    const addedCount = await db.redis.zadd(keys.locks, PLACEHOLDER, ...batch);
    // If more members were added than names, the placeholder was new, so this command created the index.
    if (!refreshTtl && Number(addedCount) > batch.length) await setTtl();
  });
  await Promise.all([...writes, refreshTtl && setTtl()]);
}

export async function readIndex({ db, keys }: TenantContext): Promise<Map<string, number>> {
  const namesAndScores = await awaitReply(
    db.redis.zrange<string[]>(keys.locks, -MAX_LOCKS - 1, -1, { withScores: true }),
  );
  const names = new Map<string, number>();
  for (let i = 0; i < namesAndScores.length; i += 2)
    names.set(decodeName(String(namesAndScores[i])), Number(namesAndScores[i + 1]));
  names.delete(PLACEHOLDER.member);
  return names;
}

/** Deletes by timestamp rather than by name, so a lock that was acquired and indexed in the meantime is kept. */
export async function pruneIndex(
  context: TenantContext,
  index: ReadonlyMap<string, number>,
  inUse: ReadonlySet<string>,
): Promise<void> {
  const cutoff = Date.now() - MIN_RETENTION_MS;
  const oldNames = [...index].filter(([, at]) => at <= cutoff).map(([name]) => name);
  const namesToKeep = oldNames.filter((name) => inUse.has(name));
  if (namesToKeep.length === oldNames.length) return;
  await addFoundNames(context, namesToKeep);
  await awaitReply(context.db.redis.zremrangebyscore(context.keys.locks, 0, cutoff));
}
