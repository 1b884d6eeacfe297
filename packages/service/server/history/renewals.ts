import { awaitReply, readStored } from "../instance/database.ts";
import { mapPerService } from "../instance/service.ts";
import type { TenantContext } from "../instance/tenant.ts";
import type { Hold, Holds } from "./held-leases.ts";
import { DAY_MS } from "./minute-stats.ts";

// Renewals aren't history events, so they're tracked separately. Each instance remembers the renewals it served, so it
// doesn't have to inspect those locks. It also periodically writes a lease's latest renewal to the database, so other
// instances can tell when a crashed holder's lease expired.

/** Times use the service's clock. */
interface Renewal {
  readonly at: number;
  readonly expiresAt: number;
}

const STORE_EVERY_MS = 30_000;
/** How long a stored renewal outlives its lease, capped at the history's retention. */
const RETENTION_MS = DAY_MS;

const localRenewals = /* @__PURE__ */ mapPerService<Renewal & { readonly storedAt: number }>(10_000);

/** Returns whether this instance has renewed the lease before. */
export function rememberRenewal(
  context: TenantContext,
  name: string,
  holder: string,
  remainingMs: number,
): boolean {
  const { service, db, waitUntil } = context;
  const key = toKey(context, name, holder);
  const at = Date.now();
  const renewal: Renewal = { at, expiresAt: Math.floor(at + remainingMs) };
  const previous = localRenewals(service).get(key);
  // The first renewal only starts the timer, so short leases and short-lived instances cost nothing extra.
  const { storedAt = at } = previous ?? {};
  const shouldStore = at - storedAt >= STORE_EVERY_MS;
  localRenewals(service).set(key, { ...renewal, storedAt: shouldStore ? at : storedAt });
  const px = Math.ceil(remainingMs) + Math.min(RETENTION_MS, service.options.history.keepMs);
  if (shouldStore) waitUntil(db.redis.set(key, JSON.stringify(renewal), { px }));
  return previous !== undefined;
}

export function withLocalRenewals(context: TenantContext, name: string, holds: Holds): Holds {
  const renewals = localRenewals(context.service);
  return new Map(
    [...holds].map(([holder, hold]) => [
      holder,
      applyRenewal(hold, renewals.get(toKey(context, name, holder))),
    ]),
  );
}

export async function withStoredRenewal(
  context: TenantContext,
  name: string,
  holder: string,
  hold: Hold,
): Promise<Hold> {
  const text = await awaitReply(context.db.redis.get<string>(toKey(context, name, holder)));
  return applyRenewal(hold, readStored<Renewal>(text));
}

function applyRenewal(hold: Hold, { at = 0, expiresAt = 0 }: Partial<Renewal> = {}): Hold {
  // Ignore a renewal from before this lease was granted, because it belongs to an earlier lease of the same attempt.
  // The fencing token is the grant time in microseconds.
  const isOfThisLease = at * 1000 >= (hold.fence ?? 0);
  return isOfThisLease && expiresAt > hold.expiresAt ? { ...hold, expiresAt } : hold;
}

function toKey({ keys }: TenantContext, name: string, holder: string): string {
  return `${keys.renewals}:${holder}:${name}`;
}
