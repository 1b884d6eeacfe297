import { storeConnection } from "@holdfast/sdk/commands";
import { ignoreUnreadable } from "@holdfast/sdk/internal";
import { MAX_HOLDERS, timeLimits } from "../instance/limits.ts";
import type { TenantContext } from "../instance/tenant.ts";
import { batchedLockStore } from "../instance/tenant.ts";
import type { Hold, Holds } from "./held-leases.ts";
import { withServedRenewals, withStoredRenewal } from "./renewals.ts";
import type { NewEvent } from "./write-events.ts";

/** Maximum number of locks checked for expired leases per step. */
export const MAX_DUE = 50;
/**
 * How long to wait before treating a lease as expired. A last-moment release is only recorded after its response is
 * sent, and even later if the database is slow.
 */
export const GRACE_MS = 3000;

/**
 * Finds the expired leases of crashed holders, which nobody reports. A lease that looks overdue may still be held,
 * because the history doesn't record extensions, so its lock is inspected first.
 */
export async function findExpired(
  context: TenantContext,
  open: ReadonlyMap<string, Holds>,
  expiredBefore: number,
) {
  const isOver = ({ expiresAt }: Hold) => expiresAt <= expiredBefore;
  const holds = new Map([...open].map(([name, stored]) => [name, withServedRenewals(context, name, stored)]));
  const overdue = [...holds].filter(([, leases]) => [...leases.values()].some(isOver));
  const expired: NewEvent[] = [];
  await Promise.all(
    overdue.slice(0, MAX_DUE).map(async ([name, before]) => {
      const ends = await currentEnds(context, name).catch(ignoreUnreadable);
      // If a lock can't be read, stop tracking its leases so it doesn't block the checks of other locks.
      if (ends === undefined) return void holds.set(name, new Map());
      const after = new Map<string, Hold>();
      const isGone = (hash: string, hold: Hold) => !ends.has(hash) && isOver(hold) && ends.size < MAX_HOLDERS;
      const latest = await Promise.all(
        [...before].map(
          async ([hash, hold]) =>
            [hash, isGone(hash, hold) ? await withStoredRenewal(context, name, hash, hold) : hold] as const,
        ),
      );
      for (const [hash, hold] of latest) {
        if (isGone(hash, hold)) expired.push(expiredEvent(name, hash, hold));
        else after.set(hash, { ...hold, expiresAt: ends.get(hash) ?? hold.expiresAt });
      }
      holds.set(name, after);
    }),
  );
  return { holds, expired, more: overdue.length > MAX_DUE };
}

async function currentEnds(context: TenantContext, name: string): Promise<Map<string, number>> {
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  const { holders, serverNow } = await commands.inspect(name, MAX_HOLDERS, timeLimits());
  const ahead = Date.now() - serverNow;
  return new Map(holders.map(({ hash, expiry }) => [hash, Math.floor(expiry + ahead)]));
}

function expiredEvent(name: string, holder: string, hold: Hold): NewEvent {
  const { ttlMs: _, overAt = Number.POSITIVE_INFINITY, ...lease } = hold;
  const { fence, expiresAt } = lease;
  const at = Math.min(expiresAt, overAt);
  const heldMs = fence === undefined ? undefined : Math.max(0, at - Math.floor(fence / 1000));
  return { ...lease, type: "expired", name, holder, at, expiresAt: at, heldMs };
}
