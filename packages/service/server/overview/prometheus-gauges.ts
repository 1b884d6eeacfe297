import { canAccessName } from "../accounts/permissions.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import type { ScanStatus } from "../inventory/database-scan.ts";
import { countUncheckedQueues } from "../inventory/exclude-dead-waiters.ts";
import { countLiveWaiters, isElectionLock, isOldestHolderUnknown } from "../inventory/lock-snapshot.ts";
import { hasFailed, JOBS_REFRESH_INTERVALS, type JobInventory, readJobs } from "../inventory/read-jobs.ts";
import { type LockInventory, readLocks } from "../inventory/read-locks.ts";
import type { Principal } from "../options/options.ts";
import { formatMetricFamily, formatSample } from "../prometheus-format.ts";
import { canAccessJob } from "./stuck-locks-and-jobs.ts";

const GAUGE_HELP_TEXTS = {
  holdfast_locks_held: "Locks that are currently held.",
  holdfast_locks_waiting: "Callers waiting for locks, excluding stale (disconnected or timed-out) waiters.",
  holdfast_locks_unchecked_queues:
    "Queues whose counts may include stale (disconnected or timed-out) waiters.",
  holdfast_lock_longest_hold_seconds:
    "Longest time any current lock has been held, excluding leader elections.",
  holdfast_lock_longest_wait_seconds:
    "Longest current wait at the front of a lock's queue, excluding leader elections.",
  holdfast_locks_complete:
    "0 if the lock gauges are unavailable or may omit some locks or their oldest holders.",
  holdfast_locks_scan_age_seconds:
    "Age of the last full scan. The gauges may omit locks that SDKs have acquired directly since then.",
  holdfast_jobs_overdue:
    "Jobs that were due more than a minute ago and have not succeeded since, or whose run is overdue.",
  holdfast_jobs_failed: "Jobs that have failed or were abandoned, and have not succeeded since.",
  holdfast_jobs_complete:
    "Whether the job gauges are complete: 0 if they are unavailable or may omit some jobs.",
  holdfast_jobs_age_seconds:
    "Time since the full job list was last read. New failures are counted immediately.",
} as const;

type GaugeValues = Partial<Record<keyof typeof GAUGE_HELP_TEXTS, number>>;

interface TenantGauges {
  readonly tenant: string;
  readonly values: GaugeValues;
}

/** Unreadable data is reported as incomplete. */
export async function readGauges(
  context: TenantContext,
  principal: Principal,
  scan: ScanStatus,
): Promise<TenantGauges> {
  const [lockGauges, jobGauges] = await Promise.all([
    readLocks(context, scan, "oldest").then(
      (locks) => computeLockGauges(locks, principal),
      () => ({ holdfast_locks_complete: 0 }),
    ),
    readJobs(context, scan, JOBS_REFRESH_INTERVALS.metrics).then(
      (jobs) => computeJobGauges(jobs, principal),
      () => ({ holdfast_jobs_complete: 0 }),
    ),
  ]);
  return { tenant: context.tenant ?? "", values: { ...lockGauges, ...jobGauges } };
}

function computeLockGauges(
  { locks: allLocks, complete, scannedAt }: LockInventory,
  principal: Principal,
): GaugeValues {
  const locks = allLocks.filter(({ name }) => canAccessName(principal, name));
  const nonElectionLocks = locks.filter((lock) => !isElectionLock(lock));
  const maxAgeSeconds = (timestamps: readonly (number | undefined)[]) =>
    timestamps.reduce<number>((max, at) => (at === undefined ? max : Math.max(max, secondsSince(at))), 0);
  return {
    holdfast_locks_held: locks.filter(({ holders }) => holders > 0).length,
    holdfast_locks_waiting: locks.reduce((sum, lock) => sum + countLiveWaiters(lock), 0),
    holdfast_locks_unchecked_queues: countUncheckedQueues(locks),
    holdfast_lock_longest_hold_seconds: maxAgeSeconds(nonElectionLocks.map(({ holder }) => holder?.since)),
    holdfast_lock_longest_wait_seconds: maxAgeSeconds(
      nonElectionLocks.map(({ waitingSince }) => waitingSince),
    ),
    holdfast_locks_complete: Number(complete && !nonElectionLocks.some(isOldestHolderUnknown)),
    ...(scannedAt !== undefined && { holdfast_locks_scan_age_seconds: secondsSince(scannedAt) }),
  };
}

function computeJobGauges(
  { jobs: allJobs, complete, readAt }: JobInventory,
  principal: Principal,
): GaugeValues {
  const jobs = allJobs.filter((job) => canAccessJob(principal, job));
  return {
    holdfast_jobs_overdue: jobs.filter(({ overdue }) => overdue).length,
    holdfast_jobs_failed: jobs.filter(hasFailed).length,
    holdfast_jobs_complete: Number(complete),
    holdfast_jobs_age_seconds: secondsSince(readAt),
  };
}

function secondsSince(at: number): number {
  return Math.max(0, Date.now() - at) / 1000;
}

export function formatGauges(tenantGauges: readonly TenantGauges[]): string {
  const metricFamilies = (Object.keys(GAUGE_HELP_TEXTS) as (keyof GaugeValues)[]).map((name) => {
    const samples = tenantGauges.flatMap(({ tenant, values }) =>
      values[name] === undefined ? [] : [formatSample(name, { tenant }, values[name])],
    );
    return formatMetricFamily(name, "gauge", GAUGE_HELP_TEXTS[name], samples);
  });
  return metricFamilies.join("");
}
