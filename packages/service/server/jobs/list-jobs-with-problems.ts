import { taskLock } from "@holdfast/sdk/cron";
import { canAccessName } from "../accounts/permissions.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { tenantContext } from "../instance/tenant-context.ts";
import { advanceScan, SCAN_STEP_INTERVALS } from "../inventory/database-scan.ts";
import { hasFailed, JOBS_REFRESH_INTERVALS, readJobHistories, readJobs } from "../inventory/read-jobs.ts";
import { REQUESTS_PER_INVENTORY_READ } from "../inventory/read-locks.ts";

const JOBS_PER_PAGE = 100;

/**
 * Returns a page of the jobs that the inventory lists as failing or overdue, so that a request doesn't have to read
 * every job. The histories are current, and can show that a job has since recovered.
 */
export async function listJobsWithProblems(
  c: ServiceContext,
  { prefix, cursor, limit }: { readonly prefix: string; readonly cursor: string; readonly limit: number },
) {
  const context = tenantContext(c);
  const scan = await advanceScan(context, SCAN_STEP_INTERVALS.viewer, REQUESTS_PER_INVENTORY_READ);
  const { jobs, complete } = await readJobs(context, scan, JOBS_REFRESH_INTERVALS.viewer);
  const names = jobs
    .filter((job) => job.overdue || hasFailed(job))
    .map(({ job }) => job)
    .filter(
      (job) => job.startsWith(prefix) && canAccessName(c.var.principal, taskLock({ job, occurrence: "" })),
    )
    .sort();
  const start = Number(cursor.replace(".", ""));
  const end = start + JOBS_PER_PAGE;
  const histories = await readJobHistories(context, names.slice(start, end), limit);
  return {
    jobs: histories.map(({ unknown: _, ...history }) => history),
    remaining: Math.max(0, names.length - end),
    complete,
    ...(end < names.length && { cursor: `.${end}` }),
  };
}
