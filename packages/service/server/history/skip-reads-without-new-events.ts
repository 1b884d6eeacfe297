import { mapPerService } from "../instance/service-state.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { EXPIRY_GRACE_MS } from "./expired-leases.ts";
import type { LeasesByHolder } from "./held-leases.ts";
import { withLocalRenewals } from "./lease-renewals.ts";

// A lease can be renewed for hours without adding history events, such as while someone edits a document. The instance
// serving those renewals doesn't need to keep checking the history. It trusts its last read until a request other than
// a renewal arrives or a lease expires.

/** What a step found when the history had no new events. */
export interface IdleHistorySnapshot {
  readonly at: number;
  /** Leases on the locks whose stored expiration had passed. */
  readonly due: ReadonlyMap<string, LeasesByHolder>;
  /** Earliest expiration among the other locks. */
  readonly nextDueAt: number;
}

/**
 * How long a reading is trusted. This normally doesn't delay events that another instance adds in the meantime, because
 * each instance processes the events it adds. Those events only wait this long if the other instance dies.
 */
const SNAPSHOT_TTL_MS = 300_000;
/**
 * Renewing a lease doesn't update the expiration that history processing stored for it. Once that stored expiration is
 * this far in the past, processing must rewrite it. The rewrite also refreshes the TTLs of the Redis keys involved.
 */
const MAX_EXPIRY_LAG_MS = 1_800_000;

const getIdleSnapshots = /* @__PURE__ */ mapPerService<IdleHistorySnapshot>(1000);
const getLastActivityTimes = /* @__PURE__ */ mapPerService<number>(1000);

/** Saves the reading for `isHistoryIdle` and returns whether there's nothing to process. */
export function saveIdleSnapshot(context: TenantContext, snapshot: IdleHistorySnapshot): boolean {
  getIdleSnapshots(context.service).set(context.tenant ?? "", snapshot);
  return areDueLeasesRenewed(context, snapshot);
}

/** Call this for a request that may add events. */
export function recordActivity({ service, tenant = "" }: TenantContext): void {
  getLastActivityTimes(service).set(tenant, Date.now());
}

/**
 * Whether this instance knows that the history has nothing to process.
 *
 * @param minSnapshotAt - A saved `IdleHistorySnapshot` is ignored if it was taken before this time.
 */
export function isHistoryIdle(context: TenantContext, minSnapshotAt = 0): boolean {
  const { service, tenant = "" } = context;
  const snapshot = getIdleSnapshots(service).get(tenant);
  const now = Date.now();
  // A request's events are written after its response. A reading taken less than `EXPIRY_GRACE_MS` after the request
  // may have missed them.
  const eventWriteDeadline = (getLastActivityTimes(service).get(tenant) ?? 0) + EXPIRY_GRACE_MS;
  if (snapshot === undefined || snapshot.at < Math.max(minSnapshotAt, eventWriteDeadline)) return false;
  if (Math.abs(now - snapshot.at) >= SNAPSHOT_TTL_MS || snapshot.nextDueAt <= now - EXPIRY_GRACE_MS)
    return false;
  return areDueLeasesRenewed(context, snapshot);
}

function areDueLeasesRenewed(context: TenantContext, { due }: IdleHistorySnapshot): boolean {
  const now = Date.now();
  const maxLagMs = Math.min(MAX_EXPIRY_LAG_MS, context.service.options.history.keepMs / 100);
  const allExpireAfter = (leases: LeasesByHolder, time: number) =>
    [...leases.values()].every((trackedLease) => trackedLease.expiresAt > time);
  return [...due].every(
    ([name, storedLeases]) =>
      allExpireAfter(storedLeases, now - maxLagMs) &&
      allExpireAfter(withLocalRenewals(context, name, storedLeases), now - EXPIRY_GRACE_MS),
  );
}
