import { mapPerService } from "./service-state.ts";
import type { TenantContext } from "./tenant-context.ts";

const MAX_CACHED_TENANTS = 16;

/**
 * Caches a value per tenant in this instance. Only results are shared, never pending reads, because edge runtimes don't
 * let requests share I/O.
 *
 * @param getTtlMs - How long to cache a value.
 */
export function cachePerTenant<T>(
  readValue: (context: TenantContext) => Promise<T>,
  getTtlMs: (value: T) => number,
): (context: TenantContext) => Promise<T> {
  const getCache = mapPerService<{ readonly value: T; readonly until: number }>(MAX_CACHED_TENANTS);
  return async (context) => {
    const { service, tenant = "" } = context;
    const cacheEntry = getCache(service).get(tenant);
    if (cacheEntry && Date.now() < cacheEntry.until) return cacheEntry.value;
    const value = await readValue(context);
    getCache(service).set(tenant, { value, until: Date.now() + getTtlMs(value) });
    return value;
  };
}
