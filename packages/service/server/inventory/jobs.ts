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
import { inParts } from "../arrays.ts";
import { awaitReply, readStored } from "../instance/database.ts";
import { timeLimits } from "../instance/limits.ts";
import { findLocksOfRuns } from "../instance/run-locks.ts";
import type { TenantContext } from "../instance/tenant.ts";
import type { Scan } from "./scan.ts";
import { addFoundTenants } from "./scan-results.ts";

/**
 * The state of a tenant's jobs. Reading a job costs three commands, so the result is cached for all instances. Between
 * full reads, a job is reread only if it recorded a failure, or if it runs infrequently and is due.
 */

/** The stored format. Later versions may add fields. */
export interface AllJobs {
  readonly jobs: readonly SeenJob[];
  /** When all jobs were last read. */
  readonly readAt: number;
  readonly complete: boolean;
  /** The recorded failures already reflected in `jobs`. */
  readonly failures: string;
}

export type SeenJob = StuckBody["jobs"]["worst"][number] & {
  /** When to reread the job, which is when it becomes overdue if it hasn't run. Only set for infrequent jobs. */
  readonly checkAt?: number | undefined;
};

/** Interval between full reads, given the number of jobs. */
export const JOBS_PACE = {
  viewer: (count: number) => Math.min(1000 + count * 3000, 300_000),
  metrics: (count: number) => (count === 0 ? 60_000 : 300_000),
  alerts: () => 900_000,
  now: () => 0,
} as const;

const MAX_JOBS = 10_000;
const JOBS_PER_REQUEST = 1000;
/** Database requests per batch of jobs, including the extra reads for running jobs. */
const REQUESTS_PER_PART = 4;
/** How many runs to read per job. One isn't enough, because a skipped run doesn't reveal the job's state. */
const RUNS = 12;
const RARE_MS = 7_200_000;
const TTL_MS = 86_400_000;

export async function readJobs(
  context: TenantContext,
  scan: Scan,
  maxAgeMs: (count: number) => number,
): Promise<AllJobs> {
  const { db, keys, service } = context;
  const reading = db.redis.mget<(string | null)[]>(keys.jobs, failuresKey(service.namespaceOf(context)));
  const [text, noted] = await awaitReply(reading);
  const stored = readStored<AllJobs>(text) as AllJobs | undefined;
  const failures = noted ?? "";
  const isFresh =
    stored !== undefined &&
    Date.now() - stored.readAt < maxAgeMs(stored.jobs.length) &&
    !mayHaveMissedFailures(stored.failures, failures);
  const all = isFresh
    ? await readChanged(context, stored, failures)
    : await readAll(context, scan, stored, failures);
  // If this write fails, the next request rereads the jobs.
  if (all !== stored)
    await awaitReply(db.redis.set(keys.jobs, JSON.stringify(all), { px: TTL_MS })).catch(() => {});
  return all;
}

async function readAll(
  context: TenantContext,
  scan: Scan,
  stored: AllJobs | undefined,
  failures: string,
): Promise<AllJobs> {
  const readAt = Date.now();
  const { list } = createJobOverview(context.db.store, context.service.namespaceOf(context));
  const listed = await list.names(MAX_JOBS, timeLimits());
  // Also gather names from other sources, because the list can miss a job: adding it may have failed, or its name may
  // contain a lone surrogate.
  const seen = (stored?.jobs ?? []).map(({ job }) => job);
  const failed = findNewFailures(stored?.failures ?? "", failures);
  const scanned = scan.exact?.get(context.tenant)?.jobs ?? [];
  const names = [...new Set([...listed, ...seen, ...failed, ...scanned])];
  const jobs: SeenJob[] = [];
  const gone: string[] = [];
  let complete = listed.length < MAX_JOBS;
  for (const [i, part] of inParts(names, JOBS_PER_REQUEST).entries()) {
    if (i > 0 && !context.db.hasRequests(REQUESTS_PER_PART)) {
      complete = false;
      break;
    }
    const found = await readByName(context, part);
    const there = new Set(found.map(({ job }) => job));
    jobs.push(...found);
    gone.push(...part.filter((name) => !there.has(name)));
  }
  const { service, tenant } = context;
  // A tenant that has jobs must stay in the tenant list, even while it's idle. Normally the scan keeps it there. On a
  // quorum, though, the scan covers only the nodes, which don't store jobs. If this write fails, the next read retries
  // it.
  const keepsTenant = service.nodes && tenant !== undefined && jobs.length > 0;
  await Promise.all([
    list.remove(gone.slice(0, JOBS_PER_REQUEST), "0", timeLimits()),
    keepsTenant && addFoundTenants(context, [tenant]).catch(() => {}),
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

async function readByName(context: TenantContext, names: readonly string[]): Promise<SeenJob[]> {
  const { db, service } = context;
  const { read } = createJobOverview(db.store, service.namespaceOf(context), findLocksOfRuns(context));
  return (await read(names, RUNS, timeLimits())).filter(jobExists).map(summarize);
}

function summarize(found: FoundJob): SeenJob {
  const { job, overdue, lastSucceededAt, nextAt, state, error } = jobStatus(found);
  const latest = found.runs.find((run) => run.state !== "skipped") ?? found.runs[0];
  const isRare = nextAt !== null && nextAt.getTime() - (latest?.startedAt ?? 0) > RARE_MS;
  const overdueMs = allowedDelayMs(found) + 1000;
  // Find the first scheduled time after `now - overdueMs`. Looking back this far catches a scheduled time that just
  // passed but isn't overdue yet.
  const dueAt = jobStatus({ ...found, now: found.now - overdueMs }).nextAt?.getTime();
  return {
    job,
    state,
    overdue,
    occurrence: latest?.occurrence ?? null,
    startedAt: latest?.startedAt ?? null,
    lastSucceededAt: lastSucceededAt?.getTime() ?? null,
    error,
    checkAt:
      isRare && !overdue && state !== "running" && dueAt
        ? dueAt + overdueMs + Date.now() - found.now
        : undefined,
  };
}

/**
 * Checks `error` instead of `state`, because `jobStatus` keeps `error` set until the job succeeds. `state` can change
 * before then, such as when the next run starts.
 */
export function hasFailed({ error }: SeenJob): boolean {
  return error !== null;
}
