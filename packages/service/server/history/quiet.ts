import { mapPerService } from "../instance/service.ts";
import type { TenantContext } from "../instance/tenant.ts";
import { GRACE_MS } from "./expiries.ts";
import type { Holds } from "./holds.ts";
import { withServedRenewals } from "./renewals.ts";

// While an editor's lease is renewed for hours, nothing happens in the history. An instance that serves those renewals
// knows that without a command: from its latest reading, until another request comes or a lease reaches its end.

/** What a step has found in a history without new events. */
export interface Reading {
  readonly at: number;
  /** The leases of the names that were due. */
  readonly due: ReadonlyMap<string, Holds>;
  /** The first end of the other names. */
  readonly nextDueAt: number;
}

/** Other instances process their own events, unless they are gone. Then those wait for this long. */
const TRUSTED_MS = 300_000;
/** A stored end may be this far behind. Storing it again also renews the TTL of its keys. */
const MAX_BEHIND_MS = 1_800_000;

const readings = /* @__PURE__ */ mapPerService<Reading>(1000);
const activeAt = /* @__PURE__ */ mapPerService<number>(1000);

/** Returns whether the reading leaves nothing to do, and keeps it for `isQuiet`. */
export function keepReading(context: TenantContext, reading: Reading): boolean {
  readings(context.service).set(context.tenant ?? "", reading);
  return areAllRenewed(context, reading);
}

/** Call this for a request that may add events. */
export function noteActivity({ service, tenant = "" }: TenantContext): void {
  activeAt(service).set(tenant, Date.now());
}

/**
 * Whether this instance knows that the history has nothing to process.
 *
 * @param since - An earlier reading does not count.
 */
export function isQuiet(context: TenantContext, since = 0): boolean {
  const { service, tenant = "" } = context;
  const reading = readings(service).get(tenant);
  const now = Date.now();
  // Events are written after the response.
  const writtenAt = (activeAt(service).get(tenant) ?? 0) + GRACE_MS;
  if (reading === undefined || reading.at < Math.max(since, writtenAt)) return false;
  if (Math.abs(now - reading.at) >= TRUSTED_MS || reading.nextDueAt <= now - GRACE_MS) return false;
  return areAllRenewed(context, reading);
}

function areAllRenewed(context: TenantContext, { due }: Reading): boolean {
  const now = Date.now();
  const maxBehindMs = Math.min(MAX_BEHIND_MS, context.service.options.history.keepMs / 100);
  const endAfter = (holds: Holds, time: number) => [...holds.values()].every((hold) => hold.expiresAt > time);
  return [...due].every(
    ([name, stored]) =>
      endAfter(stored, now - maxBehindMs) &&
      endAfter(withServedRenewals(context, name, stored), now - GRACE_MS),
  );
}
