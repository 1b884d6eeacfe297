import { mapPerService } from "./service.ts";
import type { TenantContext } from "./tenant.ts";

const MAX_TENANTS = 16;

/**
 * Reuses a tenant's value in this instance. Requests share only results, never a pending read, since edge runtimes do
 * not allow requests to share I/O.
 *
 * @param freshMs - How long a value is reused.
 */
export function cached<T>(
  read: (context: TenantContext) => Promise<T>,
  freshMs: (value: T) => number,
): (context: TenantContext) => Promise<T> {
  const values = mapPerService<{ readonly value: T; readonly until: number }>(MAX_TENANTS);
  return async (context) => {
    const { service, tenant = "" } = context;
    const known = values(service).get(tenant);
    if (known && Date.now() < known.until) return known.value;
    const value = await read(context);
    values(service).set(tenant, { value, until: Date.now() + freshMs(value) });
    return value;
  };
}
