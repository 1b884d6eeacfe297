import { storeConnection } from "@holdfast/sdk/commands";
import { ignoreUnreadable } from "@holdfast/sdk/internal";
import { MAX_HOLDERS, timeLimits } from "../instance/store-request-limits.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { batchedLockStore } from "../instance/tenant-context.ts";
import type { HoldsByHolder, LeaseHold } from "./held-leases.ts";
import { withLocalRenewals, withStoredRenewal } from "./lease-renewals.ts";
import type { NewEvent } from "./write-events.ts";

/** Maximum number of locks checked for expired leases per step. */
export const MAX_LOCKS_PER_STEP = 50;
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
  openHolds: ReadonlyMap<string, HoldsByHolder>,
  expiredBefore: number,
) {
  const isExpired = ({ expiresAt }: LeaseHold) => expiresAt <= expiredBefore;
  const holds = new Map(
    [...openHolds].map(([name, storedHolds]) => [name, withLocalRenewals(context, name, storedHolds)]),
  );
  const overdueLocks = [...holds].filter(([, leases]) => [...leases.values()].some(isExpired));
  const expiredEvents: NewEvent[] = [];
  await Promise.all(
    overdueLocks.slice(0, MAX_LOCKS_PER_STEP).map(async ([name, previousHolds]) => {
      const expiryByHolder = await readCurrentExpiries(context, name).catch(ignoreUnreadable);
      // If a lock can't be read, stop tracking its leases so it doesn't block the checks of other locks.
      if (expiryByHolder === undefined) return void holds.set(name, new Map());
      const remainingHolds = new Map<string, LeaseHold>();
      const hasEnded = (hash: string, hold: LeaseHold) =>
        !expiryByHolder.has(hash) && isExpired(hold) && expiryByHolder.size < MAX_HOLDERS;
      const latestHolds = await Promise.all(
        [...previousHolds].map(
          async ([hash, hold]) =>
            [hash, hasEnded(hash, hold) ? await withStoredRenewal(context, name, hash, hold) : hold] as const,
        ),
      );
      for (const [hash, hold] of latestHolds) {
        if (hasEnded(hash, hold)) expiredEvents.push(expiredEvent(name, hash, hold));
        else remainingHolds.set(hash, { ...hold, expiresAt: expiryByHolder.get(hash) ?? hold.expiresAt });
      }
      holds.set(name, remainingHolds);
    }),
  );
  return { holds, expired: expiredEvents, hasMore: overdueLocks.length > MAX_LOCKS_PER_STEP };
}

async function readCurrentExpiries(context: TenantContext, name: string): Promise<Map<string, number>> {
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  const { holders, serverNow } = await commands.inspect(name, MAX_HOLDERS, timeLimits());
  const clockOffsetMs = Date.now() - serverNow;
  return new Map(holders.map(({ hash, expiry }) => [hash, Math.floor(expiry + clockOffsetMs)]));
}

function expiredEvent(name: string, holder: string, hold: LeaseHold): NewEvent {
  const { ttlMs: _, overAt = Number.POSITIVE_INFINITY, ...lease } = hold;
  const { fence, expiresAt } = lease;
  const at = Math.min(expiresAt, overAt);
  const heldMs = fence === undefined ? undefined : Math.max(0, at - Math.floor(fence / 1000));
  return { ...lease, type: "expired", name, holder, at, expiresAt: at, heldMs };
}
