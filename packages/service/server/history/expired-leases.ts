import { storeConnection } from "@holdfast/sdk/commands";
import { ignoreUnreadable } from "@holdfast/sdk/internal";
import { MAX_HOLDERS, timeLimits } from "../instance/store-request-limits.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { batchedLockStore } from "../instance/tenant-context.ts";
import type { LeasesByHolder, TrackedLease } from "./held-leases.ts";
import { withLocalRenewals, withStoredRenewal } from "./lease-renewals.ts";
import type { NewEvent } from "./write-events.ts";

/** Maximum number of locks checked for expired leases per step. */
export const MAX_LOCKS_PER_BATCH = 50;
/**
 * How long to wait before treating a lease as expired. A last-moment release is only recorded after its response is
 * sent, and even later if the database is slow.
 */
export const EXPIRY_GRACE_MS = 3000;

/**
 * Finds the expired leases of crashed holders, which nobody reports. A lease that looks overdue may still be held,
 * because the history doesn't record extensions, so its lock is inspected first.
 */
export async function findExpiredLeases(
  context: TenantContext,
  openLeasesByLock: ReadonlyMap<string, LeasesByHolder>,
  expiredBefore: number,
) {
  const isExpired = ({ expiresAt }: TrackedLease) => expiresAt <= expiredBefore;
  const holds = new Map(
    [...openLeasesByLock].map(([name, storedLeases]) => [
      name,
      withLocalRenewals(context, name, storedLeases),
    ]),
  );
  const overdueLocks = [...holds].filter(([, leases]) => [...leases.values()].some(isExpired));
  const expiredEvents: NewEvent[] = [];
  await Promise.all(
    overdueLocks.slice(0, MAX_LOCKS_PER_BATCH).map(async ([name, previousLeases]) => {
      const expiryByHolder = await readCurrentExpiries(context, name).catch(ignoreUnreadable);
      // If a lock can't be read, stop tracking its leases so it doesn't block the checks of other locks.
      if (expiryByHolder === undefined) return void holds.set(name, new Map());
      const remainingLeases = new Map<string, TrackedLease>();
      const hasEnded = (hash: string, trackedLease: TrackedLease) =>
        !expiryByHolder.has(hash) && isExpired(trackedLease) && expiryByHolder.size < MAX_HOLDERS;
      const latestLeases = await Promise.all(
        [...previousLeases].map(
          async ([hash, trackedLease]) =>
            [
              hash,
              hasEnded(hash, trackedLease)
                ? await withStoredRenewal(context, name, hash, trackedLease)
                : trackedLease,
            ] as const,
        ),
      );
      for (const [hash, trackedLease] of latestLeases) {
        if (hasEnded(hash, trackedLease)) expiredEvents.push(toExpiredEvent(name, hash, trackedLease));
        else
          remainingLeases.set(hash, {
            ...trackedLease,
            expiresAt: expiryByHolder.get(hash) ?? trackedLease.expiresAt,
          });
      }
      holds.set(name, remainingLeases);
    }),
  );
  return { holds, expired: expiredEvents, hasMore: overdueLocks.length > MAX_LOCKS_PER_BATCH };
}

async function readCurrentExpiries(context: TenantContext, name: string): Promise<Map<string, number>> {
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  const { holders, serverNow } = await commands.inspect(name, MAX_HOLDERS, timeLimits());
  const clockOffsetMs = Date.now() - serverNow;
  return new Map(holders.map(({ hash, expiry }) => [hash, Math.floor(expiry + clockOffsetMs)]));
}

function toExpiredEvent(name: string, holder: string, trackedLease: TrackedLease): NewEvent {
  const { ttlMs: _, overAt = Number.POSITIVE_INFINITY, ...lease } = trackedLease;
  const { fence, expiresAt } = lease;
  const at = Math.min(expiresAt, overAt);
  const heldMs = fence === undefined ? undefined : Math.max(0, at - Math.floor(fence / 1000));
  return { ...lease, type: "expired", name, holder, at, expiresAt: at, heldMs };
}
