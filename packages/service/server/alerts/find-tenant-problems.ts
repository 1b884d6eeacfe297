import type { LockEventBody } from "../../protocol/index.ts";
import { processHistory } from "../history/process-events.ts";
import { readNextExpiry } from "../history/processing-checkpoint.ts";
import { latestEvents } from "../history/read-stream-entries.ts";
import { databaseProblem } from "../instance/database-replies.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import type { ScanStatus } from "../inventory/database-scan.ts";
import { isOldestHolderUnknown } from "../inventory/lock-snapshot.ts";
import { JOBS_REFRESH_INTERVALS, type JobInventory, readJobs } from "../inventory/read-jobs.ts";
import { type LockInventory, readLocks } from "../inventory/read-locks.ts";
import type { AlertsOptions } from "../options/alerts.ts";
import { MAX_LOSSES_PER_CHECK } from "./create-alert.ts";
import {
  type AlertCheckResult,
  DEFAULT_HOLD_THRESHOLD_MS,
  DEFAULT_WAIT_THRESHOLD_MS,
} from "./evaluate-rules.ts";
import { reportAlertError } from "./send-webhooks.ts";
import { type CheckSchedule, latestFailure } from "./when-checks-are-due.ts";

/** Maximum interval between checks of a tenant. The interval is doubled for a tenant with no locks in use. */
const MAX_CHECK_INTERVAL_MS = 300_000;

interface CheckTenantOptions {
  readonly scan: ScanStatus;
  readonly before: CheckSchedule | undefined;
  readonly readsHistory: boolean;
  readonly readsAllJobs: boolean;
}

/** If one read fails, the others are still used. */
export async function checkTenant(
  context: TenantContext,
  alertOptions: AlertsOptions,
  { scan, before: previousSchedule, readsHistory, readsAllJobs }: CheckTenantOptions,
): Promise<{ readonly check: AlertCheckResult; readonly plan: CheckSchedule }> {
  const { tenant } = context;
  const checkedAt = Date.now();
  const reportReadError = (error: unknown) =>
    void reportAlertError(context, databaseProblem(error).logMessage);
  const [locks, jobs, lostLeaseHistory] = await Promise.all([
    readLocks(context, scan, "oldest").catch(reportReadError),
    readJobs(context, scan, readsAllJobs ? JOBS_REFRESH_INTERVALS.now : JOBS_REFRESH_INTERVALS.alerts).catch(
      reportReadError,
    ),
    readsHistory
      ? readLostLeases(context).catch(reportReadError)
      : { losses: [], nextAt: previousSchedule?.historyAt },
  ]);
  if (locks?.hasReadAllNames === false || jobs?.complete === false)
    reportAlertError(context, "There are too many locks or jobs to check them all.");
  if (locks && alertOptions.heldMs !== false) reportUnknownOldestHolders(context, locks);

  const complete = { locks: locks?.complete ?? false, jobs: jobs?.complete ?? false };
  const losses = lostLeaseHistory?.losses ?? [];
  const check = {
    startedAt: checkedAt,
    now: Date.now(),
    tenant,
    losses,
    locks: locks?.locks ?? [],
    jobs: jobs?.jobs ?? [],
    complete,
  };
  const historyAt = lostLeaseHistory ? lostLeaseHistory.nextAt : 0;
  const inventoryAt = Math.min(
    locks ? nextLockCheckAt(locks, alertOptions) : 0,
    jobs ? nextJobCheckAt(jobs) : 0,
    scan.complete ? Infinity : scan.nextAt,
    // 0 means some losses couldn't be read. Make the next check due immediately, even if the history looks quiet.
    historyAt === 0 ? 0 : Infinity,
  );
  const nextAt = Math.min(inventoryAt, historyAt ?? Infinity);
  return {
    check,
    plan: { tenant, checkedAt, nextAt, historyAt, inventoryAt, failure: latestFailure(jobs?.failures ?? "") },
  };
}

function reportUnknownOldestHolders(context: TenantContext, { locks }: LockInventory): void {
  const sharedLockCount = locks.filter(isOldestHolderUnknown).length;
  if (sharedLockCount === 0) return;
  const locksText = sharedLockCount === 1 ? "1 shared lock" : `${sharedLockCount} shared locks`;
  reportAlertError(
    context,
    `Could not find the oldest holder of ${locksText}, so a long-held lock may go unreported.`,
  );
}

async function readLostLeases(
  context: TenantContext,
): Promise<{ losses: LockEventBody[]; nextAt: number | undefined }> {
  if (!context.service.options.hasHistory) return { losses: [], nextAt: undefined };
  // If this fails, use the losses already recorded. The next check retries.
  const hasUnprocessedEvents = await processHistory(context).catch((error) => {
    reportAlertError(context, databaseProblem(error).logMessage);
    return true;
  });
  const [losses, expiresAt] = await Promise.all([
    latestEvents(context.db, context.keys.latestLosses, 0, MAX_LOSSES_PER_CHECK),
    readNextExpiry(context),
  ]);
  return { losses, nextAt: hasUnprocessedEvents ? 0 : expiresAt };
}

/** Returns when a hold or wait could next exceed its threshold, including one that starts after this check. */
function nextLockCheckAt(
  { locks, readAt }: LockInventory,
  { heldMs = DEFAULT_HOLD_THRESHOLD_MS, waitedMs = DEFAULT_WAIT_THRESHOLD_MS }: AlertsOptions,
): number {
  const holdThresholdMs = heldMs || Infinity;
  const waitThresholdMs = waitedMs || Infinity;
  const intervalMs = Math.min(holdThresholdMs, waitThresholdMs, MAX_CHECK_INTERVAL_MS);
  const thresholdTimes = locks.flatMap(({ holder, waitingSince = Infinity }) => [
    (holder?.since ?? Infinity) + holdThresholdMs,
    waitingSince + waitThresholdMs,
  ]);
  return earliestTime(
    thresholdTimes.filter((at) => at > readAt),
    readAt + (locks.length > 0 ? intervalMs : 2 * intervalMs),
  );
}

function nextJobCheckAt({ jobs, readAt }: JobInventory): number {
  // If the tenant has no jobs, don't schedule a check just to read them. The checks scheduled for its locks already run
  // often enough.
  const fullReadAt = jobs.length > 0 ? readAt + JOBS_REFRESH_INTERVALS.alerts() : Infinity;
  return earliestTime(
    jobs.flatMap(({ checkAt }) => checkAt ?? []),
    fullReadAt,
  );
}

function earliestTime(times: readonly number[], latestAllowedAt: number): number {
  return times.reduce((earliestAt, at) => Math.min(earliestAt, at), latestAllowedAt);
}
