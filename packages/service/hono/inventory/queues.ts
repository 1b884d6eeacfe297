import { storeConnection } from "../../../sdk/core/commands/store-connection.ts";
import { timeLimits } from "../instance/limits.ts";
import { batchedLockStore, type TenantContext } from "../instance/tenant.ts";
import type { SeenLock } from "./seen-lock.ts";

/** How many of the longest queues are inspected. Each costs some commands. */
const MAX_LONGEST = 50;
/** Other queues are inspected once their first waiter has waited this long, which is the earliest time for an alert. */
const OLD_MS = 60_000;
const MAX_OLD = 500;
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
  const inspected = new Set(chooseQueues(locks));
  if (inspected.size === 0) return [...locks];
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  async function countGone(lock: SeenLock): Promise<SeenLock> {
    const { waiters, waiting, serverNow } = await commands.inspect(lock.name, MAX_WAITERS, timeLimits());
    const alive = waiters.filter(({ gone }) => !gone);
    // Waiters behind the inspected ones count as alive. They have waited at most as long as the last of those.
    const first = alive[0] ?? (waiting > waiters.length ? waiters.at(-1) : undefined);
    const waitingSince = first && first.since + Date.now() - serverNow;
    return { ...lock, waiting, waitingSince, joinedAt: first?.since, gone: waiters.length - alive.length };
  }
  return Promise.all(locks.map((lock) => (inspected.has(lock) ? countGone(lock).catch(() => lock) : lock)));
}

function chooseQueues(locks: readonly SeenLock[]): SeenLock[] {
  const queues = locks.filter(({ waiting }) => waiting > 0).sort((a, b) => b.waiting - a.waiting);
  const since = ({ waitingSince = Number.POSITIVE_INFINITY }: SeenLock) => waitingSince;
  const old = queues
    .slice(MAX_LONGEST)
    .filter((lock) => Date.now() - since(lock) >= OLD_MS)
    .sort((a, b) => since(a) - since(b));
  return [...queues.slice(0, MAX_LONGEST), ...old.slice(0, MAX_OLD)];
}

/** Counts the queues that were not inspected, so that all their waiters count as alive. */
export function countUncheckedQueues(locks: readonly SeenLock[]): number {
  return locks.filter(({ waiting, gone }) => waiting > 0 && gone === undefined).length;
}
