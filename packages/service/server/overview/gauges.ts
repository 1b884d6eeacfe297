import { mayName } from "../accounts/permissions.ts";
import type { TenantContext } from "../instance/tenant.ts";
import { type AllJobs, hasFailed, JOBS_PACE, readJobs } from "../inventory/jobs.ts";
import { isLeadership, liveWaiters, mayHideOlderHolder } from "../inventory/lock-snapshot.ts";
import { type AllLocks, readLocks } from "../inventory/locks.ts";
import { countUncheckedQueues } from "../inventory/queues.ts";
import type { Scan } from "../inventory/scan.ts";
import type { Principal } from "../options/options.ts";
import { family, sample } from "../prometheus.ts";
import { maySeeJob } from "./stuck.ts";

const HELP = {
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
  holdfast_jobs_overdue: "Jobs that were due more than a minute ago and have not succeeded since.",
  holdfast_jobs_failed: "Jobs that have failed or were abandoned, and have not succeeded since.",
  holdfast_jobs_complete:
    "Whether the job gauges are complete: 0 if they are unavailable or may omit some jobs.",
  holdfast_jobs_age_seconds:
    "Time since the full job list was last read. New failures are counted immediately.",
} as const;

type Values = Partial<Record<keyof typeof HELP, number>>;

interface Gauges {
  readonly tenant: string;
  readonly values: Values;
}

/** Unreadable data is reported as incomplete. */
export async function readGauges(context: TenantContext, principal: Principal, scan: Scan): Promise<Gauges> {
  const [ofLocks, ofJobs] = await Promise.all([
    readLocks(context, scan, "oldest").then(
      (locks) => measureLocks(locks, principal),
      () => ({ holdfast_locks_complete: 0 }),
    ),
    readJobs(context, scan, JOBS_PACE.metrics).then(
      (jobs) => measureJobs(jobs, principal),
      () => ({ holdfast_jobs_complete: 0 }),
    ),
  ]);
  return { tenant: context.tenant ?? "", values: { ...ofLocks, ...ofJobs } };
}

function measureLocks({ locks: all, complete, scannedAt }: AllLocks, principal: Principal): Values {
  const locks = all.filter(({ name }) => mayName(principal, name));
  const others = locks.filter((lock) => !isLeadership(lock));
  const longest = (moments: readonly (number | undefined)[]) =>
    moments.reduce<number>((max, at) => (at === undefined ? max : Math.max(max, secondsSince(at))), 0);
  return {
    holdfast_locks_held: locks.filter(({ holders }) => holders > 0).length,
    holdfast_locks_waiting: locks.reduce((sum, lock) => sum + liveWaiters(lock), 0),
    holdfast_locks_unchecked_queues: countUncheckedQueues(locks),
    holdfast_lock_longest_hold_seconds: longest(others.map(({ holder }) => holder?.since)),
    holdfast_lock_longest_wait_seconds: longest(others.map(({ waitingSince }) => waitingSince)),
    holdfast_locks_complete: Number(complete && !others.some(mayHideOlderHolder)),
    ...(scannedAt !== undefined && { holdfast_locks_scan_age_seconds: secondsSince(scannedAt) }),
  };
}

function measureJobs({ jobs: all, complete, readAt }: AllJobs, principal: Principal): Values {
  const jobs = all.filter((job) => maySeeJob(principal, job));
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

export function formatGauges(tenants: readonly Gauges[]): string {
  const families = (Object.keys(HELP) as (keyof Values)[]).map((name) => {
    const samples = tenants.flatMap(({ tenant, values }) =>
      values[name] === undefined ? [] : [sample(name, { tenant }, values[name])],
    );
    return family(name, "gauge", HELP[name], samples);
  });
  return families.join("");
}
