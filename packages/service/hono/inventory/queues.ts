import { storeConnection } from "../../../sdk/core/commands/store-connection.ts";
import { timeLimits } from "../instance/limits.ts";
import { batchedLockStore, type TenantContext } from "../instance/tenant.ts";
import type { SeenLock } from "./seen-lock.ts";

/** The most queues to inspect, the longest first. Each costs some commands. */
const MAX_QUEUES = 50;
/** As in an inspection, so that both show the same. */
const MAX_WAITERS = 100;

/**
 * Counts the waiters that are gone. A process that was killed stays in the queue until its turn, and only an inspection
 * of the lock finds that out. If it fails, all waiters count.
 */
export async function countGoneWaiters(
  context: TenantContext,
  locks: readonly SeenLock[],
): Promise<SeenLock[]> {
  const queues = locks.filter(({ waiting }) => waiting > 0).sort((a, b) => b.waiting - a.waiting);
  const inspected = new Set(queues.slice(0, MAX_QUEUES));
  if (inspected.size === 0) return [...locks];
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  async function countGone(lock: SeenLock): Promise<SeenLock> {
    const { waiters, waiting, serverNow } = await commands.inspect(lock.name, MAX_WAITERS, timeLimits());
    const alive = waiters.filter(({ gone }) => !gone);
    const waitingSince = alive[0] && alive[0].since + Date.now() - serverNow;
    return { ...lock, waiting, waitingSince, gone: waiters.length - alive.length };
  }
  return Promise.all(locks.map((lock) => (inspected.has(lock) ? countGone(lock).catch(() => lock) : lock)));
}
