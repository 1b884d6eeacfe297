import { decodeName, encodeName } from "@holdfast/sdk/commands";
import { inParts } from "../arrays.ts";
import { awaitReply } from "../instance/database.ts";
import { mapPerService } from "../instance/service.ts";
import { sharedKeys, type TenantContext } from "../instance/tenant.ts";

/**
 * An index of a tenant's locks that may be in use, so listing them doesn't require a scan. It's a sorted set of names
 * scored by last known use. Requests and the scan add names; readers remove them.
 */

export const MAX_LOCKS = 50_000;
/** An instance waits at least this long before it records the same lock name, or the same tenant's activity, again. */
export const NOTE_EVERY_MS = 60_000;
/**
 * How long a name stays in the index after it's written, even if the lock looks unused. Writes are throttled, so the
 * lock could be reacquired during this time without its name being written again.
 */
const KEEP_NOTED_MS = 2 * NOTE_EVERY_MS;
const TTL_MS = 31 * 86_400_000;
const NAMES_PER_COMMAND = 5000;
/** A member that keeps the set from becoming empty, which would remove its TTL. It isn't a valid lock name. */
const PLACEHOLDER = { member: "", score: Number.MAX_SAFE_INTEGER };

/**
 * When this instance last recorded each lock name and each tenant's activity. It's only used to throttle writes. If the
 * database loses those writes, the scan finds the locks and tenants again. After a database flush, the scan runs
 * immediately.
 */
const notedAt = /* @__PURE__ */ mapPerService<number>(10_000);

/** Records that the tenant is active and these locks are in use, at most once per `everyMs`. */
export async function noteUsage(
  context: TenantContext,
  names: readonly string[],
  everyMs = NOTE_EVERY_MS,
): Promise<void> {
  const { service, db, tenant } = context;
  const now = Date.now();
  const noted = notedAt(service);
  const taken: string[] = [];
  const isDue = (what: string) => {
    const key = `${tenant ?? ""} ${what}`;
    if (now - (noted.get(key) ?? 0) < everyMs) return false;
    noted.set(key, now);
    taken.push(key);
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
    for (const key of taken) noted.delete(key);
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

/** @param renews - Whether to always set the index's TTL. If false, it's only set on a new index. */
async function addNames(
  { db, keys }: TenantContext,
  names: readonly string[],
  renews: boolean,
): Promise<void> {
  const members = [...new Set(names)].map((name) => ({ score: Date.now(), member: encodeName(name) }));
  const setTtl = () => db.redis.pexpire(keys.locks, TTL_MS);
  const adding = inParts(members, NAMES_PER_COMMAND).map(async (part) => {
    const added = await db.redis.zadd(keys.locks, PLACEHOLDER, ...part);
    // If more members were added than names, the placeholder was new, so this command created the index.
    if (!renews && Number(added) > part.length) await setTtl();
  });
  await Promise.all([...adding, renews && setTtl()]);
}

export async function readIndex({ db, keys }: TenantContext): Promise<Map<string, number>> {
  const flat = await awaitReply(
    db.redis.zrange<string[]>(keys.locks, -MAX_LOCKS - 1, -1, { withScores: true }),
  );
  const names = new Map<string, number>();
  for (let i = 0; i < flat.length; i += 2) names.set(decodeName(String(flat[i])), Number(flat[i + 1]));
  names.delete(PLACEHOLDER.member);
  return names;
}

/** Deletes by timestamp rather than by name, so a lock that was acquired and indexed in the meantime is kept. */
export async function pruneIndex(
  context: TenantContext,
  index: ReadonlyMap<string, number>,
  inUse: ReadonlySet<string>,
): Promise<void> {
  const limit = Date.now() - KEEP_NOTED_MS;
  const old = [...index].filter(([, at]) => at <= limit).map(([name]) => name);
  const kept = old.filter((name) => inUse.has(name));
  if (kept.length === old.length) return;
  await addFoundNames(context, kept);
  await awaitReply(context.db.redis.zremrangebyscore(context.keys.locks, 0, limit));
}
