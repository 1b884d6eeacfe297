import { failedRunsKey } from "@holdfast/sdk/internal";
import { isHistoryIdle } from "../history/skip-reads-without-new-events.ts";
import { awaitReply, readStoredObject } from "../instance/database-replies.ts";
import { memoizePerService } from "../instance/service-state.ts";
import { crossTenantKeys, forTenant, type TenantContext } from "../instance/tenant-context.ts";
import { USAGE_WRITE_INTERVAL_MS } from "../inventory/lock-index.ts";

// Decides which tenants need an alert check, using one Redis command. Each check stores when the next one is due, so
// instances don't duplicate each other's work. Only service activity or a failed job triggers a check before then.

/** Stored by a tenant's latest check. Later versions may add fields. */
export interface CheckSchedule {
  /** Undefined for the operator's own locks. */
  readonly tenant?: string | undefined;
  readonly checkedAt: number;
  readonly nextAt: number;
  /** When a new loss could appear in the history even without activity. */
  readonly historyAt?: number | undefined;
  /** Like `nextAt`, but only for locks and jobs. Some stored plans lack it. */
  readonly inventoryAt?: number | undefined;
  readonly failure: string;
}

export interface CheckTriggers {
  readonly readAt: number;
  readonly plans: readonly CheckSchedule[];
  readonly activeAt: number;
  /** Tenants with a new job failure since their last check. */
  readonly failed: ReadonlySet<string | undefined>;
}

const SCHEDULES_TTL_MS = 86_400_000;
const CACHE_TTL_MS = 1000;
/**
 * Activity up to this long before a check still counts as new, because activity is only recorded once a minute and
 * clocks can differ.
 */
const ACTIVITY_MARGIN_MS = USAGE_WRITE_INTERVAL_MS + 10_000;

const getTriggersCache = /* @__PURE__ */ memoizePerService((): { triggers?: CheckTriggers } => ({}));

/**
 * `/healthz` also calls this as its probe. The result is cached briefly, so the alert check that follows needs no extra
 * command.
 */
export async function readCheckTriggers(context: TenantContext): Promise<CheckTriggers> {
  const cache = getTriggersCache(context.service);
  if (cache.triggers && Math.abs(Date.now() - cache.triggers.readAt) < CACHE_TTL_MS) return cache.triggers;
  const expectedTenants = new Set([undefined, ...(cache.triggers?.plans ?? []).map(({ tenant }) => tenant)]);
  const triggers = await readTenantTriggers(context, [...expectedTenants]);
  // If the plans list tenants we didn't know about, read again to get their job failures. This can't wait for the next
  // check, because the isolate may not survive until then.
  const tenants = triggers.plans.map(({ tenant }) => tenant);
  cache.triggers = tenants.every((tenant) => expectedTenants.has(tenant))
    ? triggers
    : await readTenantTriggers(context, tenants);
  return cache.triggers;
}

async function readTenantTriggers(
  { service, db }: TenantContext,
  tenants: readonly (string | undefined)[],
): Promise<CheckTriggers> {
  const { checks, activity } = crossTenantKeys(service);
  const failureKeys = tenants.map((tenant) => failedRunsKey(service.namespaceOf({ tenant })));
  const [schedulesJson, activeAt, ...failedRunsPerTenant] = await awaitReply(
    db.redis.mget<(string | null)[]>(checks, activity, ...failureKeys),
  );
  const plans = readStoredObject<{ plans: CheckSchedule[] }>(schedulesJson)?.plans ?? [];
  const latestFailures = new Map(
    tenants.map((tenant, i) => [tenant, latestFailure(failedRunsPerTenant[i] ?? "")]),
  );
  const schedulesWithNewFailure = plans.filter(
    ({ tenant, failure }) => (latestFailures.get(tenant) ?? failure) !== failure,
  );
  return {
    readAt: Date.now(),
    plans,
    activeAt: Number(activeAt ?? 0),
    failed: new Set(schedulesWithNewFailure.map(({ tenant }) => tenant)),
  };
}

export function latestFailure(failedRunsText: string): string {
  return failedRunsText.split("\n", 1)[0] ?? "";
}

export function wasActiveSinceCheck(checkSchedule: CheckSchedule | undefined, activeAt: number): boolean {
  return checkSchedule === undefined || activeAt + ACTIVITY_MARGIN_MS > checkSchedule.checkedAt;
}

export function isCheckDue(
  operatorContext: TenantContext,
  checkSchedule: CheckSchedule | undefined,
  activeAt: number,
  { failed: failedTenants }: CheckTriggers,
): boolean {
  if (
    checkSchedule === undefined ||
    failedTenants.has(checkSchedule.tenant) ||
    wasActiveSinceCheck(checkSchedule, activeAt)
  )
    return true;
  const { tenant, checkedAt, nextAt, inventoryAt = nextAt } = checkSchedule;
  // `nextAt` includes lease expirations, so a lease that keeps being renewed would keep triggering checks. If this
  // instance served those renewals, it knows the lease is still held and uses `inventoryAt` instead.
  return (isHistoryIdle(forTenant(operatorContext, tenant), checkedAt) ? inventoryAt : nextAt) <= Date.now();
}

export async function storeCheckSchedules(
  { service, db }: TenantContext,
  triggers: CheckTriggers,
  plans: readonly CheckSchedule[],
): Promise<void> {
  getTriggersCache(service).triggers = { ...triggers, plans, readAt: 0 };
  await awaitReply(
    db.redis.set(crossTenantKeys(service).checks, JSON.stringify({ plans }), { px: SCHEDULES_TTL_MS }),
  );
}
