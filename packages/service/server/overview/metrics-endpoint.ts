import { formatCounters, type TenantCounters } from "../history/event-counters.ts";
import { DAY_MS } from "../history/per-minute-stats.ts";
import { catchUpOnHistory } from "../history/process-events.ts";
import { awaitReply } from "../instance/database-replies.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { formatQuorumCounters } from "../instance/quorum-vote-metrics.ts";
import { forTenant, type TenantContext, tenantContext } from "../instance/tenant-context.ts";
import { advanceScan, SCAN_STEP_INTERVALS } from "../inventory/database-scan.ts";
import { REQUESTS_PER_INVENTORY_READ } from "../inventory/read-locks.ts";
import { readTenants } from "../inventory/read-tenants.ts";
import type { Principal } from "../options/options.ts";
import { CONTENT_TYPE, formatMetricFamily } from "../prometheus-format.ts";
import { formatGauges, readGauges } from "./prometheus-gauges.ts";

/**
 * Twice the maximum lease duration. If a tenant has been idle for longer than this, it has no expired leases left to
 * count.
 */
const MAX_IDLE_MS = 2 * DAY_MS;

/** `GET /metrics`. Covers the principal's tenant, or all tenants for the operator. */
export async function getMetrics(c: ServiceContext): Promise<Response> {
  const { principal, service } = c.var;
  const callerContext = tenantContext(c);
  // Reserve four extra requests for reading multiple tenants and writing the history.
  const [scan] = await Promise.all([
    advanceScan(callerContext, SCAN_STEP_INTERVALS.monitor, REQUESTS_PER_INVENTORY_READ + 4),
    catchUpOnHistory(callerContext),
  ]);
  const tenants = seesAllTenants(principal) ? await readTenants(callerContext, scan) : undefined;
  const otherTenantContexts = [...(tenants?.activeAt.keys() ?? [])]
    .sort()
    .map((tenant) => forTenant(callerContext, tenant));
  const allTenantContexts = [callerContext, ...otherTenantContexts];
  const activeTenantContexts = otherTenantContexts.filter(
    ({ tenant = "" }) => Date.now() - (tenants?.activeAt.get(tenant) ?? 0) < MAX_IDLE_MS,
  );
  const [gauges] = await Promise.all([
    Promise.all(allTenantContexts.map((context) => readGauges(context, principal, scan))),
    // Record expired leases now. If a tenant's only holder crashed, no other request will arrive to do it.
    Promise.all(activeTenantContexts.map(catchUpOnHistory)),
  ]);
  // Counters aggregate all locks, so they can't be filtered for a prefix-restricted key.
  const counters = principal.prefixes.includes("")
    ? await Promise.all(allTenantContexts.map(readCounters))
    : [];
  // The nodes are shared by all tenants, so only the operator sees their counters.
  const operatorMetrics = tenants
    ? formatQuorumCounters(service) + formatTenantCoverageGauge(tenants.complete)
    : "";
  return c.body(formatCounters(counters) + formatGauges(gauges) + operatorMetrics, 200, {
    "content-type": CONTENT_TYPE,
  });
}

function seesAllTenants({ via, tenant }: Principal): boolean {
  return via === "operator" && tenant === undefined;
}

async function readCounters({ db, keys, tenant = "" }: TenantContext): Promise<TenantCounters> {
  const fieldsAndValues = ((await awaitReply(db.redis.hgetall(keys.counters))) ?? []) as readonly string[];
  const fields = new Map<string, number>();
  for (let i = 0; i + 1 < fieldsAndValues.length; i += 2)
    fields.set(String(fieldsAndValues[i]), Number(fieldsAndValues[i + 1]));
  return { tenant, fields };
}

function formatTenantCoverageGauge(complete: boolean): string {
  const name = "holdfast_tenants_complete";
  return formatMetricFamily(
    name,
    "gauge",
    "1 if metrics and alerts cover all tenants, 0 if there are too many tenants.",
    [`${name} ${Number(complete)}`],
  );
}
