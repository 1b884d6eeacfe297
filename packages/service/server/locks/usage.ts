import { inBackground } from "../context.ts";
import type { ServiceContext } from "../instance/context.ts";
import { tenantContext } from "../instance/tenant.ts";
import { noteUsage } from "../inventory/lock-index.ts";

/** Without the history, a short lease costs no further request: it is noted only if it is extended. */
const SHORT_LEASE_MS = 30_000;

/** Notes a grant for lists and alerts. With the history, its event does that. */
export function noteGrant(c: ServiceContext, names: readonly string[], ttlMs: number): void {
  if (!c.var.service.options.hasHistory && ttlMs > SHORT_LEASE_MS) noteInUse(c, names);
}

export function noteInUse(c: ServiceContext, names: readonly string[], everyMs?: number): void {
  inBackground(c)(noteUsage(tenantContext(c), names, everyMs));
}
