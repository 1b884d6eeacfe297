import { getRuntimeKey } from "hono/adapter";
import { databaseProblem } from "../instance/database-replies.ts";
import { memoizePerService } from "../instance/service-state.ts";
import { forTenant, type TenantContext } from "../instance/tenant-context.ts";
import { advanceScan, SCAN_STEP_INTERVALS } from "../inventory/database-scan.ts";
import { REQUESTS_PER_INVENTORY_READ } from "../inventory/read-locks.ts";
import { MAX_TENANTS, readTenants } from "../inventory/read-tenants.ts";
import type { AlertsOptions } from "../options/alerts.ts";
import { checkTenant } from "./find-tenant-problems.ts";
import { DB_REQUESTS_PER_SEND, reportAlertError, sendAlertChanges } from "./send-webhooks.ts";
import {
  type CheckSchedule,
  isCheckDue,
  readCheckTriggers,
  storeCheckSchedules,
  wasActiveSinceCheck,
} from "./when-checks-are-due.ts";

/** Minimum interval between an instance's checks. Just under a minute, which is how often monitors call. */
const MIN_CHECK_INTERVAL_MS = 55_000;
/** An HTTP request skips the check if fewer database requests than this remain in its budget. */
const MIN_REQUEST_BUDGET = 34;

const getLastCheck = /* @__PURE__ */ memoizePerService((): { at: number } => ({ at: 0 }));

/**
 * Checks for problems once a minute, in the background of a request. A monitor polling /healthz is enough to trigger
 * it.
 */
export function checkAlertsIfDue(context: TenantContext, alertOptions: AlertsOptions): void {
  const lastCheck = getLastCheck(context.service);
  if (Date.now() - lastCheck.at < MIN_CHECK_INTERVAL_MS || !context.db.hasRequestBudget(MIN_REQUEST_BUDGET))
    return;
  // Check everything on startup, because the settings may have changed. Workers skip this, because their isolates start
  // too often.
  const isStartup = lastCheck.at === 0 && getRuntimeKey() !== "workerd";
  lastCheck.at = Date.now();
  context.waitUntil(checkAlerts(context, alertOptions, isStartup));
}

/** @param isFullCheck - Whether to read all tenants and jobs, even those that aren't due. */
export async function checkAlerts(
  context: TenantContext,
  alertOptions: AlertsOptions,
  isFullCheck: boolean,
): Promise<void> {
  const operatorContext = forTenant(context, undefined);
  await checkDueTenants(operatorContext, alertOptions, isFullCheck).catch((error) =>
    reportAlertError(operatorContext, databaseProblem(error).logMessage),
  );
}

async function checkDueTenants(
  operatorContext: TenantContext,
  alertOptions: AlertsOptions,
  isFullCheck: boolean,
): Promise<void> {
  const triggers = await readCheckTriggers(operatorContext);
  const schedulesByTenant = new Map(
    triggers.plans.map((checkSchedule) => [checkSchedule.tenant, checkSchedule]),
  );
  // `triggers.activeAt` is the time of the latest activity in any tenant. Compare it with the operator's plan only.
  // That's enough for activity in any tenant to prevent the early return below, after which each tenant's own activity
  // is read.
  const mayBeDue = (checkSchedule: CheckSchedule) =>
    isCheckDue(
      operatorContext,
      checkSchedule,
      checkSchedule.tenant === undefined ? triggers.activeAt : 0,
      triggers,
    );
  if (!isFullCheck && schedulesByTenant.size > 0 && !triggers.plans.some(mayBeDue)) return;

  operatorContext.db.reserveRequests(DB_REQUESTS_PER_SEND + alertOptions.webhooks.length);
  const scan = await advanceScan(operatorContext, SCAN_STEP_INTERVALS.monitor, REQUESTS_PER_INVENTORY_READ);
  const tenants = await readTenants(operatorContext, scan);
  const activeAtByTenant = new Map([[undefined, triggers.activeAt], ...tenants.activeAt]);
  // A tenant that no longer exists gets one final check to resolve its alerts.
  const removedTenants = [...schedulesByTenant.keys()].filter((tenant) => !activeAtByTenant.has(tenant));
  const dueTenants = [
    ...[...activeAtByTenant].filter(
      ([tenant, activeAt]) =>
        isFullCheck || isCheckDue(operatorContext, schedulesByTenant.get(tenant), activeAt, triggers),
    ),
    ...removedTenants.map((tenant) => [tenant, 0] as const),
  ];
  const tenantChecks = await Promise.all(
    dueTenants.map(([tenant, activeAt]) => {
      const previousSchedule = schedulesByTenant.get(tenant);
      const readsHistory =
        isFullCheck ||
        wasActiveSinceCheck(previousSchedule, activeAt) ||
        (previousSchedule?.historyAt ?? Infinity) <= Date.now();
      return checkTenant(forTenant(operatorContext, tenant), alertOptions, {
        scan,
        before: previousSchedule,
        readsHistory,
        readsAllJobs: isFullCheck,
      });
    }),
  );
  const tenantsWithUnsentAlerts = await sendAlertChanges(
    operatorContext,
    alertOptions,
    tenantChecks.map(({ check }) => check),
  );

  for (const { plan } of tenantChecks)
    schedulesByTenant.set(
      plan.tenant,
      tenantsWithUnsentAlerts.has(plan.tenant) ? { ...plan, nextAt: 0, historyAt: 0, inventoryAt: 0 } : plan,
    );
  await storeCheckSchedules(
    operatorContext,
    triggers,
    [...schedulesByTenant.values()].filter(
      ({ tenant }) => activeAtByTenant.has(tenant) || tenantsWithUnsentAlerts.has(tenant),
    ),
  );
  if (!scan.complete)
    reportAlertError(
      operatorContext,
      "The database scan has not finished yet, so alerts may miss locks that SDKs acquire directly.",
    );
  if (!tenants.complete)
    reportAlertError(
      operatorContext,
      `Only the ${MAX_TENANTS} most recently active tenants are checked for alerts.`,
    );
}
