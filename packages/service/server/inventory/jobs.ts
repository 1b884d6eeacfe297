import { jobStatus } from "@holdfast/sdk/cron";
import {
  allowedDelayMs,
  createJobOverview,
  type FoundJob,
  failuresKey,
  findNewFailures,
  jobExists,
  mayHaveMissedFailures,
} from "@holdfast/sdk/internal";
import type { StuckBody } from "../../protocol/index.ts";
import { chunk } from "../arrays.ts";
import { awaitReply, readStored } from "../instance/database.ts";
import { timeLimits } from "../instance/limits.ts";
import { createRunLockInspector } from "../instance/run-locks.ts";
import type { TenantContext } from "../instance/tenant.ts";
import type { Scan } from "./scan.ts";
import { addFoundTenants } from "./scan-results.ts";

/**
 * The state of a tenant's jobs. Reading a job costs three commands, so the result is cached for all instances. Between
 * full reads, a job is reread only if it recorded a failure, or if it runs infrequently and is due.
 */

/** The stored format. Later versions may add fields. */
export interface AllJobs {
  readonly jobs: readonly JobSnapshot[];
  /** When all jobs were last read. */
  readonly readAt: number;
  readonly complete: boolean;
  /** The recorded failures already reflected in `jobs`. */
  readonly failures: string;
}

export type JobSnapshot = StuckBody["jobs"]["worst"][number] & {
  /** When to reread the job, which is when it becomes overdue if it hasn't run. Only set for infrequent jobs. */
  readonly checkAt?: number | undefined;
};

/** Interval between full reads, given the number of jobs. */
export const JOBS_REFRESH_INTERVALS = {
  viewer: (count: number) => Math.min(1000 + count * 3000, 300_000),
  metrics: (count: number) => (count === 0 ? 60_000 : 300_000),
  alerts: () => 900_000,
  now: () => 0,
} as const;

const MAX_JOBS = 10_000;
const JOBS_PER_REQUEST = 1000;
/** Database requests per batch of jobs, including the extra reads for running jobs. */
const REQUESTS_PER_BATCH = 4;
/** How many runs to read per job. One isn't enough, because a skipped run doesn't reveal the job's state. */
const RUNS_PER_JOB = 12;
const INFREQUENT_INTERVAL_MS = 7_200_000;
const TTL_MS = 86_400_000;

export async function readJobs(
  context: TenantContext,
  scan: Scan,
  maxAgeMs: (count: number) => number,
): Promise<AllJobs> {
  const { db, keys, service } = context;
  const pendingReply = db.redis.mget<(string | null)[]>(keys.jobs, failuresKey(service.namespaceOf(context)));
  const [text, recordedFailures] = await awaitReply(pendingReply);
  const stored = readStored<AllJobs>(text) as AllJobs | undefined;
  const failures = recordedFailures ?? "";
  const isFresh =
    stored !== undefined &&
    Date.now() - stored.readAt < maxAgeMs(stored.jobs.length) &&
    !mayHaveMissedFailures(stored.failures, failures);
  const allJobs = isFresh
    ? await readChanged(context, stored, failures)
    : await readAll(context, scan, stored, failures);
  // If this write fails, the next request rereads the jobs.
  if (allJobs !== stored)
    await awaitReply(db.redis.set(keys.jobs, JSON.stringify(allJobs), { px: TTL_MS })).catch(() => {});
  return allJobs;
}

async function readAll(
  context: TenantContext,
  scan: Scan,
  stored: AllJobs | undefined,
  failures: string,
): Promise<AllJobs> {
  const readAt = Date.now();
  const { list } = createJobOverview(context.db.store, context.service.namespaceOf(context));
  const listedNames = await list.names(MAX_JOBS, timeLimits());
  // Also gather names from other sources, because the list can miss a job: adding it may have failed, or its name may
  // contain a lone surrogate.
  const cachedNames = (stored?.jobs ?? []).map(({ job }) => job);
  const failedNames = findNewFailures(stored?.failures ?? "", failures);
  const scannedNames = scan.exact?.get(context.tenant)?.jobs ?? [];
  const names = [...new Set([...listedNames, ...cachedNames, ...failedNames, ...scannedNames])];
  const jobs: JobSnapshot[] = [];
  const removedNames: string[] = [];
  let complete = listedNames.length < MAX_JOBS;
  for (const [i, batch] of chunk(names, JOBS_PER_REQUEST).entries()) {
    if (i > 0 && !context.db.hasRequestBudget(REQUESTS_PER_BATCH)) {
      complete = false;
      break;
    }
    const batchJobs = await readByName(context, batch);
    const existingNames = new Set(batchJobs.map(({ job }) => job));
    jobs.push(...batchJobs);
    removedNames.push(...batch.filter((name) => !existingNames.has(name)));
  }
  const { service, tenant } = context;
  // A tenant that has jobs must stay in the tenant list, even while it's idle. Normally the scan keeps it there. On a
  // quorum, though, the scan covers only the nodes, which don't store jobs. If this write fails, the next read retries
  // it.
  const shouldKeepTenant = service.nodes && tenant !== undefined && jobs.length > 0;
  await Promise.all([
    list.remove(removedNames.slice(0, JOBS_PER_REQUEST), "0", timeLimits()),
    shouldKeepTenant && addFoundTenants(context, [tenant]).catch(() => {}),
  ]);
  return { jobs, readAt, complete, failures };
}

async function readChanged(context: TenantContext, stored: AllJobs, failures: string): Promise<AllJobs> {
  const due = stored.jobs.filter(({ checkAt }) => checkAt !== undefined && checkAt <= Date.now());
  const changed = [...findNewFailures(stored.failures, failures), ...due.map(({ job }) => job)];
  const names = new Set(changed.slice(0, JOBS_PER_REQUEST));
  if (names.size === 0 && failures === stored.failures) return stored;
  const unchanged = stored.jobs.filter(({ job }) => !names.has(job));
  return { ...stored, failures, jobs: [...unchanged, ...(await readByName(context, [...names]))] };
}

async function readByName(context: TenantContext, names: readonly string[]): Promise<JobSnapshot[]> {
  const { db, service } = context;
  const { read } = createJobOverview(db.store, service.namespaceOf(context), createRunLockInspector(context));
  return (await read(names, RUNS_PER_JOB, timeLimits())).filter(jobExists).map(summarize);
}

function summarize(foundJob: FoundJob): JobSnapshot {
  const { job, overdue, lastSucceededAt, nextAt, state, error } = jobStatus(foundJob);
  const latest = foundJob.runs.find((run) => run.state !== "skipped") ?? foundJob.runs[0];
  const isInfrequent =
    nextAt !== null && nextAt.getTime() - (latest?.startedAt ?? 0) > INFREQUENT_INTERVAL_MS;
  const overdueMs = allowedDelayMs(foundJob) + 1000;
  // Find the first scheduled time after `now - overdueMs`. Looking back this far catches a scheduled time that just
  // passed but isn't overdue yet.
  const dueAt = jobStatus({ ...foundJob, now: foundJob.now - overdueMs }).nextAt?.getTime();
  return {
    job,
    state,
    overdue,
    occurrence: latest?.occurrence ?? null,
    startedAt: latest?.startedAt ?? null,
    lastSucceededAt: lastSucceededAt?.getTime() ?? null,
    error,
    checkAt:
      isInfrequent && !overdue && state !== "running" && dueAt
        ? dueAt + overdueMs + Date.now() - foundJob.now
        : undefined,
  };
}

/**
 * Checks `error` instead of `state`, because `jobStatus` keeps `error` set until the job succeeds. `state` can change
 * before then, such as when the next run starts.
 */
export function hasFailed({ error }: JobSnapshot): boolean {
  return error !== null;
}
