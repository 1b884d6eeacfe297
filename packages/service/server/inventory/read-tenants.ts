import { awaitReply } from "../instance/database-replies.ts";
import { crossTenantKeys, type TenantContext } from "../instance/tenant-context.ts";
import type { ScanStatus } from "./database-scan.ts";

/** Maximum tenants in metrics and alerts, since Prometheus can't handle unlimited series. */
export const MAX_TENANTS = 1000;
/** Minimum time that an inactive tenant stays listed. The scan rediscovers it as long as it has locks or jobs. */
const MIN_RETENTION_MS = 7 * 86_400_000;

export interface TenantActivity {
  /** Each tenant's last activity time, or 0. Most recent first. */
  readonly activeAt: ReadonlyMap<string, number>;
  /** False if there are more tenants. */
  readonly complete: boolean;
}

export async function readTenants(
  { service, db }: TenantContext,
  { exact }: ScanStatus,
): Promise<TenantActivity> {
  const activeSince = Date.now() - Math.max(MIN_RETENTION_MS, service.options.history.keepMs);
  const rangeOptions = {
    byScore: true,
    rev: true,
    withScores: true,
    offset: 0,
    count: MAX_TENANTS + 1,
  } as const;
  const namesAndScores = await awaitReply(
    db.redis.zrange<string[]>(crossTenantKeys(service).tenants, "+inf", activeSince, rangeOptions),
  );
  const activeAt = new Map<string, number>();
  for (let i = 0; i < namesAndScores.length; i += 2)
    activeAt.set(String(namesAndScores[i]), Number(namesAndScores[i + 1]));
  for (const tenant of exact?.keys() ?? [])
    if (tenant !== undefined && !activeAt.has(tenant)) activeAt.set(tenant, 0);
  return { activeAt: new Map([...activeAt].slice(0, MAX_TENANTS)), complete: activeAt.size <= MAX_TENANTS };
}
