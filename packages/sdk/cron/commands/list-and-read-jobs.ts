import type { RunOptions, Store } from "../../core/index.ts";
import type { DecodedJob } from "../../runs/commands/decode-replies.ts";
import type { RunRecord } from "../../runs/commands/task-commands.ts";
import type { InspectsLocks } from "../../runs/commands/task-reader.ts";
import { TASK_LIMITS } from "../../runs/limits-and-validation.ts";
import { createJobList } from "./job-list.ts";
import { createJobReader } from "./job-reader.ts";

/**
 * Lets the lock service list jobs and read them by name as separate steps, so the service decides when to scan.
 *
 * @param locks - The runs' locks, if they're in a different store.
 */
export function createJobOverview(store: Store, namespace: string, locks?: InspectsLocks) {
  const reader = createJobReader(store, namespace, locks);
  return {
    list: createJobList(store, namespace),
    read: (names: readonly string[], maxRunsPerJob: number, options: RunOptions) =>
      readJobs(reader, names, maxRunsPerJob, options),
  };
}

/** Returns each job with its latest `maxRunsPerJob` runs, plus its latest non-skipped run and latest finished run. */
export async function readJobs(
  reader: ReturnType<typeof createJobReader>,
  names: readonly string[],
  maxRunsPerJob: number,
  options: RunOptions,
): Promise<DecodedJob[]> {
  const jobsWithRecentRuns = await reader.jobs(names, maxRunsPerJob, options);
  // During a long run, skipped deliveries can push that run and the previous one out of the latest `maxRunsPerJob`
  // entries. Read the full history to find them: the long run still determines the job's status, and the previous one
  // may have crashed.
  const jobsWithTruncatedHistory = jobsWithRecentRuns.filter(
    ({ runs }) => runs.length === maxRunsPerJob && !runs.some(hasRunEnded),
  );
  const truncatedJobNames = jobsWithTruncatedHistory.map(({ job }) => job);
  const fullHistories = await reader.jobs(truncatedJobNames, TASK_LIMITS.runs.max, options);
  return jobsWithRecentRuns.map((job) => {
    const allRuns = fullHistories[jobsWithTruncatedHistory.indexOf(job)]?.runs ?? [];
    const runsNeededForStatus = [allRuns.find(hasRunBegun), allRuns.find(hasRunEnded)];
    const olderRuns = allRuns.filter(
      (run) => runsNeededForStatus.includes(run) && !job.runs.some(({ id }) => id === run.id),
    );
    return { ...job, runs: [...job.runs, ...olderRuns] };
  });
}

function hasRunBegun({ state }: RunRecord): boolean {
  return state !== "skipped";
}

function hasRunEnded(run: RunRecord): boolean {
  return hasRunBegun(run) && run.state !== "running";
}
