import { jobStatus } from "@holdfast/sdk/cron";
import {
  allowedDelayMs,
  chunk,
  createJobOverview,
  type DecodedJob,
  failedRunsKey,
  findNewFailures,
  jobExists,
  mayHaveMissedFailures,
} from "@holdfast/sdk/internal";
import type { StuckBody } from "../../protocol/index.ts";
import { awaitReply, readStoredObject } from "../instance/database-replies.ts";
import { createJobLockInspector } from "../instance/job-lock-inspector.ts";
import { timeLimits } from "../instance/store-request-limits.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import type { ScanStatus } from "./database-scan.ts";
import { addDiscoveredTenants } from "./scan-results.ts";

// The state of a tenant's jobs. Reading a job costs three commands, so the result is cached for all instances. Between
// full reads, a job is reread only if it recorded a failure, or if it runs infrequently and is due.

/** The stored format. Later versions may add fields. */
export interface JobInventory {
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
  viewer: (jobCount: number) => Math.min(1000 + jobCount * 3000, 300_000),
  metrics: (jobCount: number) => (jobCount === 0 ? 60_000 : 300_000),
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
const JOB_CACHE_TTL_MS = 86_400_000;

export async function readJobs(
  context: TenantContext,
  scan: ScanStatus,
  getMaxAgeMs: (jobCount: number) => number,
): Promise<JobInventory> {
  const { db, keys, service } = context;
  const pendingReply = db.redis.mget<(string | null)[]>(
    keys.jobs,
    failedRunsKey(service.namespaceOf(context)),
  );
  const [cachedJson, recordedFailures] = await awaitReply(pendingReply);
  const cachedJobs = readStoredObject<JobInventory>(cachedJson) as JobInventory | undefined;
  const failures = recordedFailures ?? "";
  const isFresh =
    cachedJobs !== undefined &&
    Date.now() - cachedJobs.readAt < getMaxAgeMs(cachedJobs.jobs.length) &&
    !mayHaveMissedFailures(cachedJobs.failures, failures);
  const jobInventory = isFresh
    ? await readChangedJobs(context, cachedJobs, failures)
    : await readAllJobs(context, scan, cachedJobs, failures);
  // If this write fails, the next request rereads the jobs.
  if (jobInventory !== cachedJobs)
    await awaitReply(db.redis.set(keys.jobs, JSON.stringify(jobInventory), { px: JOB_CACHE_TTL_MS })).catch(
      () => {},
    );
  return jobInventory;
}

async function readAllJobs(
  context: TenantContext,
  scan: ScanStatus,
  cachedJobs: JobInventory | undefined,
  failures: string,
): Promise<JobInventory> {
  const readAt = Date.now();
  const { list } = createJobOverview(context.db.store, context.service.namespaceOf(context));
  const listedNames = await list.names(MAX_JOBS, timeLimits());
  // Also gather names from other sources, because the list can miss a job: adding it may have failed, or its name may
  // contain a lone surrogate.
  const cachedNames = (cachedJobs?.jobs ?? []).map(({ job }) => job);
  const failedJobNames = findNewFailures(cachedJobs?.failures ?? "", failures);
  const scannedNames = scan.exact?.get(context.tenant)?.jobs ?? [];
  const names = [...new Set([...listedNames, ...cachedNames, ...failedJobNames, ...scannedNames])];
  const jobs: JobSnapshot[] = [];
  const removedNames: string[] = [];
  let complete = listedNames.length < MAX_JOBS;
  for (const [i, batch] of chunk(names, JOBS_PER_REQUEST).entries()) {
    if (i > 0 && !context.db.hasRequestBudget(REQUESTS_PER_BATCH)) {
      complete = false;
      break;
    }
    const batchJobs = await readJobsByName(context, batch);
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
    shouldKeepTenant && addDiscoveredTenants(context, [tenant]).catch(() => {}),
  ]);
  return { jobs, readAt, complete, failures };
}

async function readChangedJobs(
  context: TenantContext,
  cachedJobs: JobInventory,
  failures: string,
): Promise<JobInventory> {
  const dueJobs = cachedJobs.jobs.filter(({ checkAt }) => checkAt !== undefined && checkAt <= Date.now());
  const changedNames = [...findNewFailures(cachedJobs.failures, failures), ...dueJobs.map(({ job }) => job)];
  const names = new Set(changedNames.slice(0, JOBS_PER_REQUEST));
  if (names.size === 0 && failures === cachedJobs.failures) return cachedJobs;
  const unchangedJobs = cachedJobs.jobs.filter(({ job }) => !names.has(job));
  return {
    ...cachedJobs,
    failures,
    jobs: [...unchangedJobs, ...(await readJobsByName(context, [...names]))],
  };
}

async function readJobsByName(context: TenantContext, names: readonly string[]): Promise<JobSnapshot[]> {
  return (await readJobHistories(context, names, RUNS_PER_JOB)).map(toJobSnapshot);
}

/** Omits jobs that no longer exist. */
export async function readJobHistories(
  context: TenantContext,
  names: readonly string[],
  runsPerJob: number,
): Promise<DecodedJob[]> {
  const { db, service } = context;
  const { read } = createJobOverview(db.store, service.namespaceOf(context), createJobLockInspector(context));
  return (await read(names, runsPerJob, timeLimits())).filter(jobExists);
}

function toJobSnapshot(foundJob: DecodedJob): JobSnapshot {
  const { job, overdue, lastSucceededAt, nextAt, state, occurrence, error } = jobStatus(foundJob);
  const latestRun = foundJob.runs.find((run) => run.state !== "skipped") ?? foundJob.runs[0];
  const isInfrequent =
    nextAt !== null && nextAt.getTime() - (latestRun?.startedAt ?? 0) > INFREQUENT_INTERVAL_MS;
  const overdueAfterMs = allowedDelayMs(foundJob) + 1000;
  // Find the first scheduled time after `now - overdueAfterMs`. Looking back this far catches a scheduled time that
  // just passed but isn't overdue yet.
  const dueAt = jobStatus({ ...foundJob, now: foundJob.now - overdueAfterMs }).nextAt?.getTime();
  return {
    job,
    state,
    overdue,
    occurrence: (state === "missed" ? null : occurrence) ?? latestRun?.occurrence ?? null,
    startedAt: latestRun?.startedAt ?? null,
    lastSucceededAt: lastSucceededAt?.getTime() ?? null,
    error,
    checkAt:
      isInfrequent && !overdue && state !== "running" && dueAt
        ? dueAt + overdueAfterMs + Date.now() - foundJob.now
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
