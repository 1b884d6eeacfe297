import { awaitReply, readStoredObject } from "../instance/database-replies.ts";
import { mapPerService } from "../instance/service-state.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import type { LeasesByHolder, TrackedLease } from "./held-leases.ts";
import { DAY_MS } from "./per-minute-stats.ts";

// Renewals aren't history events, so they're tracked separately. Each instance remembers the renewals it served, so it
// doesn't have to inspect those locks. It also periodically writes a lease's latest renewal to the database, so other
// instances can tell when a crashed holder's lease expired.

/** Times use the service's clock. */
interface Renewal {
  readonly at: number;
  readonly expiresAt: number;
}

const WRITE_INTERVAL_MS = 30_000;
/** How long a stored renewal outlives its lease, capped at the history's retention. */
const RETENTION_MS = DAY_MS;

const getLocalRenewals = /* @__PURE__ */ mapPerService<Renewal & { readonly storedAt: number }>(10_000);

/** Returns whether this instance has renewed the lease before. */
export function rememberRenewal(
  context: TenantContext,
  name: string,
  holderHash: string,
  remainingMs: number,
): boolean {
  const { service, db, waitUntil } = context;
  const key = renewalKey(context, name, holderHash);
  const at = Date.now();
  const renewal: Renewal = { at, expiresAt: Math.floor(at + remainingMs) };
  const previousRenewal = getLocalRenewals(service).get(key);
  // The first renewal only starts the timer, so short leases and short-lived instances cost nothing extra.
  const { storedAt = at } = previousRenewal ?? {};
  const shouldStore = at - storedAt >= WRITE_INTERVAL_MS;
  getLocalRenewals(service).set(key, { ...renewal, storedAt: shouldStore ? at : storedAt });
  const ttlMs = Math.ceil(remainingMs) + Math.min(RETENTION_MS, service.options.history.keepMs);
  if (shouldStore) waitUntil(db.redis.set(key, JSON.stringify(renewal), { px: ttlMs }));
  return previousRenewal !== undefined;
}

export function withLocalRenewals(
  context: TenantContext,
  name: string,
  leases: LeasesByHolder,
): LeasesByHolder {
  const renewals = getLocalRenewals(context.service);
  return new Map(
    [...leases].map(([holderHash, trackedLease]) => [
      holderHash,
      applyRenewal(trackedLease, renewals.get(renewalKey(context, name, holderHash))),
    ]),
  );
}

export async function withStoredRenewal(
  context: TenantContext,
  name: string,
  holderHash: string,
  trackedLease: TrackedLease,
): Promise<TrackedLease> {
  const renewalJson = await awaitReply(context.db.redis.get<string>(renewalKey(context, name, holderHash)));
  return applyRenewal(trackedLease, readStoredObject<Renewal>(renewalJson));
}

function applyRenewal(
  trackedLease: TrackedLease,
  { at = 0, expiresAt = 0 }: Partial<Renewal> = {},
): TrackedLease {
  // Ignore a renewal from before this lease was granted, because it belongs to an earlier lease of the same attempt.
  // The fencing token is the grant time in microseconds.
  const belongsToLease = at * 1000 >= (trackedLease.fence ?? 0);
  return belongsToLease && expiresAt > trackedLease.expiresAt ? { ...trackedLease, expiresAt } : trackedLease;
}

function renewalKey({ keys }: TenantContext, name: string, holderHash: string): string {
  return `${keys.renewals}:${holderHash}:${name}`;
}
