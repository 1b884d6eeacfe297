import { decodeName, encodeName } from "@holdfast/sdk/commands";
import { TASK_LIMITS } from "@holdfast/sdk/cron";
import { chunk, createJobOverview } from "@holdfast/sdk/internal";
import { tenant as tenantName } from "../../protocol/index.ts";
import { awaitReply } from "../instance/database-replies.ts";
import type { Service } from "../instance/service-state.ts";
import { timeLimits } from "../instance/store-request-limits.ts";
import { forTenant, type TenantContext } from "../instance/tenant-context.ts";
import { addDiscoveredNames, addTenants } from "./lock-index.ts";

/** Lock and job names found by a scan, by tenant. The operator's are under `undefined`. */
export type NamesByTenant = ReadonlyMap<
  string | undefined,
  { readonly locks: Set<string>; readonly jobs: Set<string> }
>;

/** Matches a lock or job record's key, without the service namespace. */
const RECORD_KEY_PATTERN = /^(?:\.(?<tenant>[^:]+))?:\{(?:(?<lock>[^{}]+)\}|cron:(?<job>[^{}]+)\}:job)$/;
/** Tenants found only by the scan are backdated by this much so they don't look recently active. */
const TENANT_BACKDATE_MS = 3_600_000;
const JOBS_PER_COMMAND = 100;

/** Groups scanned keys into lock and job names by tenant, ignoring unrelated keys that resemble ours. */
export function groupKeysByTenant({ options }: Service, keys: readonly string[]): NamesByTenant {
  const namesByTenant = new Map<string | undefined, { locks: Set<string>; jobs: Set<string> }>();
  for (const key of keys) {
    const { tenant, lock, job } = RECORD_KEY_PATTERN.exec(key.slice(options.namespace.length))?.groups ?? {};
    const encodedName = lock ?? job;
    if (encodedName === undefined || encodeName(decodeName(encodedName)) !== encodedName) continue;
    if (tenant !== undefined && !namesByTenant.has(tenant) && !tenantName.safeParse(tenant).success) continue;
    const names = namesByTenant.get(tenant) ?? { locks: new Set(), jobs: new Set() };
    namesByTenant.set(tenant, names);
    (lock === undefined ? names.jobs : names.locks).add(decodeName(encodedName));
  }
  return namesByTenant;
}

export async function storeScanResults(context: TenantContext, namesByTenant: NamesByTenant): Promise<void> {
  const tenants = [...namesByTenant.keys()].filter((tenant) => tenant !== undefined);
  const nameWrites = [...namesByTenant].flatMap(([tenant, { locks, jobs }]) => {
    const contextForTenant = forTenant(context, tenant);
    return [addDiscoveredNames(contextForTenant, [...locks]), addToJobList(contextForTenant, [...jobs])];
  });
  const tenantListWrite = tenants.length > 0 && addDiscoveredTenants(context, tenants);
  await Promise.all([tenantListWrite, ...nameWrites]);
}

/** Adds these tenants to the tenant list, so metrics and alerts keep covering them. */
export async function addDiscoveredTenants(
  context: TenantContext,
  tenants: readonly string[],
): Promise<void> {
  await awaitReply(addTenants(context, tenants, Date.now() - TENANT_BACKDATE_MS));
}

/** Jobs normally add themselves, but b1fa972's format has no job list, and a list can also be lost. */
async function addToJobList(context: TenantContext, jobs: readonly string[]): Promise<void> {
  const { list } = createJobOverview(context.db.store, context.service.namespaceOf(context));
  const batches = chunk(jobs, JOBS_PER_COMMAND);
  await Promise.all(batches.map((batch) => list.add(batch, TASK_LIMITS.keepForMs.max, timeLimits())));
}
