import { inBackground } from "../background-tasks.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { tenantContext } from "../instance/tenant-context.ts";
import { recordUsage } from "../inventory/lock-index.ts";

/** With history disabled, a lease up to this long is recorded only if it's extended, which saves a database request. */
const SHORT_LEASE_MS = 30_000;

/**
 * Records an acquisition for lists and alerts. Does nothing if history is enabled, because the `acquired` event already
 * marks the lock as in use.
 */
export function recordGrantUsage(c: ServiceContext, names: readonly string[], ttlMs: number): void {
  if (!c.var.service.options.hasHistory && ttlMs > SHORT_LEASE_MS) recordLocksInUse(c, names);
}

export function recordLocksInUse(c: ServiceContext, names: readonly string[], intervalMs?: number): void {
  inBackground(c)(recordUsage(tenantContext(c), names, intervalMs));
}
