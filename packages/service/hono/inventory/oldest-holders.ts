import { storeConnection } from "../../../sdk/core/commands/store-connection.ts";
import { SHOWN } from "../../../sdk/core/kinds/inspection.ts";
import { timeLimits } from "../instance/limits.ts";
import { batchedLockStore, type TenantContext } from "../instance/tenant.ts";
import type { AllLocks } from "./locks.ts";
import { mayHideOlderHolder, type SeenLock } from "./seen-lock.ts";

/** How many shared locks are inspected, beginning with those that have most holders. Each costs some commands. */
const MAX_INSPECTED = 50;

/**
 * Replaces the holder of each shared lock with the one that has held it longest. Lists show the holder whose lease ends
 * first, behind which a stuck one would stay hidden from alerts and metrics. If an inspection fails, the holder stays.
 */
export async function withOldestHolders(context: TenantContext, all: AllLocks): Promise<AllLocks> {
  const shared = all.locks.filter(mayHideOlderHolder);
  const inspected = new Set(shared.sort((a, b) => b.holders - a.holders).slice(0, MAX_INSPECTED));
  if (inspected.size === 0) return all;
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  async function findOldest(lock: SeenLock): Promise<SeenLock> {
    const { holders, used, serverNow } = await commands.inspect(lock.name, SHOWN, timeLimits());
    const [oldest] = holders.toSorted((a, b) => a.fence - b.fence);
    if (!oldest) return { ...lock, hasOldestHolder: true };
    const { hash, fence, expiry, mode, metadata } = oldest;
    const aheadMs = Date.now() - serverNow;
    const since = Math.floor(fence / 1000) + aheadMs;
    return {
      ...lock,
      hasOldestHolder: holders.length < SHOWN || holders.reduce((sum, { weight }) => sum + weight, 0) >= used,
      holder: { attempt: undefined, hash, fence, since, expiresAt: expiry + aheadMs, mode, metadata },
    };
  }
  const locks = all.locks.map((lock) => (inspected.has(lock) ? findOldest(lock).catch(() => lock) : lock));
  return { ...all, locks: await Promise.all(locks) };
}
