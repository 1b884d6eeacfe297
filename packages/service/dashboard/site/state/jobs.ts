import type { JobHistoryBody, JobPageBody } from "../../../protocol/index.ts";
import { type Api, buildPath } from "../api/client.ts";
import { isInTrouble, type Run } from "./runs.ts";

/**
 * Maximum requests per page of jobs. The service can return empty pages before the last one, so filling a page may take
 * several requests, and each one is billed.
 */
const MAX_REQUESTS = 5;
const ENOUGH = 20;
const LATEST_RUNS = 12;
const ALL_RUNS = 200;

/** `runs` includes missed runs. */
type WithRuns<T> = Omit<T, "runs" | "missed"> & { readonly runs: readonly Run[] };
export type JobRow = WithRuns<JobPageBody["jobs"][number]>;
export type JobDetails = WithRuns<JobHistoryBody>;

export interface JobList {
  readonly rows: readonly JobRow[];
  readonly cursor: string | undefined;
}

/** Jobs with problems come first. */
export async function loadJobs(
  api: Api,
  prefix: string,
  from: string | undefined,
  signal: AbortSignal,
): Promise<JobList> {
  const rows = new Map<string, JobRow>();
  let cursor = from;
  for (let request = 0; request < MAX_REQUESTS; request++) {
    const answer = await api.get<JobPageBody>("/v1/jobs", { prefix, cursor, limit: LATEST_RUNS }, signal);
    for (const row of answer.jobs) rows.set(row.job, row);
    cursor = answer.cursor;
    if (cursor === undefined || rows.size >= ENOUGH) break;
  }
  const sorted = [...rows.values()].sort(
    (a, b) => Number(isInTrouble(b)) - Number(isInTrouble(a)) || (a.job < b.job ? -1 : 1),
  );
  return { rows: sorted, cursor };
}

export async function loadJob(api: Api, job: string, signal: AbortSignal): Promise<JobDetails> {
  const answer = await api.get<JobHistoryBody>(buildPath("jobs", job), { limit: ALL_RUNS }, signal);
  // Older service versions don't send `missed`.
  const { missed = [], ...details } = answer;
  const runs = [...answer.runs, ...missed.map((at) => missedRun(job, at))];
  return { ...details, runs: runs.sort((a, b) => b.startedAt - a.startedAt) };
}

/** A placeholder for a scheduled run that was never delivered, for the calendar and table. */
function missedRun(job: string, at: number): Run {
  const occurrence = new Date(at).toISOString();
  return {
    id: `missed ${occurrence}`,
    job,
    occurrence,
    scheduledAt: at,
    state: "missed",
    attempt: 0,
    fence: 0,
    startedAt: at,
    endedAt: null,
    host: null,
    metadata: null,
    error: null,
  };
}
