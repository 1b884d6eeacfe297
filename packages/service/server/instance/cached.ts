import { mapPerService } from "./service.ts";
import type { TenantContext } from "./tenant.ts";

const MAX_TENANTS = 16;

/**
 * Caches a value per tenant in this instance. Only results are shared, never pending reads, because edge runtimes don't
 * let requests share I/O.
 *
 * @param getTtlMs - How long to cache a value.
 */
export function cached<T>(
  read: (context: TenantContext) => Promise<T>,
  getTtlMs: (value: T) => number,
): (context: TenantContext) => Promise<T> {
  const values = mapPerService<{ readonly value: T; readonly until: number }>(MAX_TENANTS);
  return async (context) => {
    const { service, tenant = "" } = context;
    const entry = values(service).get(tenant);
    if (entry && Date.now() < entry.until) return entry.value;
    const value = await read(context);
    values(service).set(tenant, { value, until: Date.now() + getTtlMs(value) });
    return value;
  };
}
