import { getRuntimeKey } from "hono/adapter";
import { databaseProblem } from "../instance/database.ts";
import { perService } from "../instance/service.ts";
import { forTenant, type TenantContext } from "../instance/tenant.ts";
import { READ_REQUESTS } from "../inventory/locks.ts";
import { advanceScan, SCAN_PACE } from "../inventory/scan.ts";
import { MAX_TENANTS, readTenants } from "../inventory/tenants.ts";
import type { AlertsOptions } from "../options/alerts.ts";
import { checkTenant } from "./check-tenant.ts";
import { isDue, type Plan, readSignals, storePlans, wasActive } from "./schedule.ts";
import { reportTrouble, SEND_REQUESTS, sendChanges } from "./send.ts";

/** Minimum interval between an instance's checks. Just under a minute, which is how often monitors call. */
const EVERY_MS = 55_000;
/** An HTTP request skips the check if fewer database requests than this remain in its budget. */
const MIN_REQUESTS = 34;

const lastCheck = /* @__PURE__ */ perService((): { at: number } => ({ at: 0 }));

/**
 * Checks for problems once a minute, in the background of a request. A monitor polling /healthz is enough to trigger
 * it.
 */
export function checkSometimes(context: TenantContext, alerts: AlertsOptions): void {
  const last = lastCheck(context.service);
  if (Date.now() - last.at < EVERY_MS || !context.db.hasRequests(MIN_REQUESTS)) return;
  // Check everything on startup, because the settings may have changed. Workers skip this, because their isolates start
  // too often.
  const isStart = last.at === 0 && getRuntimeKey() !== "workerd";
  last.at = Date.now();
  context.waitUntil(checkAll(context, alerts, isStart));
}

/** @param everything - Whether to read all tenants and jobs, even those that aren't due. */
export async function checkAll(
  context: TenantContext,
  alerts: AlertsOptions,
  everything: boolean,
): Promise<void> {
  const own = forTenant(context, undefined);
  await checkDueTenants(own, alerts, everything).catch((error) =>
    reportTrouble(own, databaseProblem(error).logMessage),
  );
}

async function checkDueTenants(
  own: TenantContext,
  alerts: AlertsOptions,
  everything: boolean,
): Promise<void> {
  const signals = await readSignals(own);
  const known = new Map(signals.plans.map((plan) => [plan.tenant, plan]));
  // `signals.activeAt` is the time of the latest activity in any tenant. Compare it with the operator's plan only.
  // That's enough for activity in any tenant to prevent the early return below, after which each tenant's own activity
  // is read.
  const mayBeDue = (plan: Plan) =>
    isDue(own, plan, plan.tenant === undefined ? signals.activeAt : 0, signals);
  if (!everything && known.size > 0 && !signals.plans.some(mayBeDue)) return;

  own.db.reserve(SEND_REQUESTS + alerts.webhooks.length);
  const scan = await advanceScan(own, SCAN_PACE.monitor, READ_REQUESTS);
  const tenants = await readTenants(own, scan);
  const all = new Map([[undefined, signals.activeAt], ...tenants.activeAt]);
  // A tenant that no longer exists gets one final check to resolve its alerts.
  const gone = [...known.keys()].filter((tenant) => !all.has(tenant));
  const due = [
    ...[...all].filter(
      ([tenant, activeAt]) => everything || isDue(own, known.get(tenant), activeAt, signals),
    ),
    ...gone.map((tenant) => [tenant, 0] as const),
  ];
  const results = await Promise.all(
    due.map(([tenant, activeAt]) => {
      const before = known.get(tenant);
      const readsHistory =
        everything || wasActive(before, activeAt) || (before?.historyAt ?? Infinity) <= Date.now();
      return checkTenant(forTenant(own, tenant), alerts, {
        scan,
        before,
        readsHistory,
        readsAllJobs: everything,
      });
    }),
  );
  const unsent = await sendChanges(
    own,
    alerts,
    results.map(({ check }) => check),
  );

  for (const { plan } of results)
    known.set(
      plan.tenant,
      unsent.has(plan.tenant) ? { ...plan, nextAt: 0, historyAt: 0, inventoryAt: 0 } : plan,
    );
  await storePlans(
    own,
    signals,
    [...known.values()].filter(({ tenant }) => all.has(tenant) || unsent.has(tenant)),
  );
  if (!scan.complete)
    reportTrouble(
      own,
      "The database scan has not finished yet, so alerts may miss locks that SDKs acquire directly.",
    );
  if (!tenants.complete)
    reportTrouble(own, `Only the ${MAX_TENANTS} most recently active tenants are checked for alerts.`);
}
