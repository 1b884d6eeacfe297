import type { JobStatus, RunRecord } from "@holdfast/sdk/cron";
import { formatDuration, formatTable, formatTimestamp } from "./terminal-text.ts";

/** Formats a run for the stable `--json` output. Times are ISO 8601, from the server's clock. */
export function runToJson(run: RunRecord): object {
  const { occurrence, state, why = null, attempt, fence, scheduledAt, startedAt, endedAt, host, error } = run;
  return {
    occurrence,
    state,
    why,
    attempt,
    fence,
    scheduledAt: scheduledAt === null ? null : formatTimestamp(scheduledAt),
    startedAt: formatTimestamp(startedAt),
    endedAt: endedAt === null ? null : formatTimestamp(endedAt),
    host,
    error,
  };
}

export function jobToJson(status: JobStatus): object {
  const { job, schedule, timeZone, state, overdue, lastSucceededAt, nextAt, latest } = status;
  return {
    job,
    schedule,
    timeZone,
    state,
    overdue,
    lastSucceededAt,
    nextAt,
    latest: latest && runToJson(latest),
  };
}

/** One line per run, latest first. */
export function formatRuns(runs: readonly RunRecord[]): string {
  if (runs.length === 0) return "No runs.";
  const rows = runs.map(({ startedAt, endedAt, occurrence, state, why, attempt, host, error }) => [
    formatTimestamp(startedAt),
    occurrence,
    why === undefined ? state : `${state}: ${why}`,
    attempt || "-",
    endedAt === null || state === "skipped" ? "-" : formatDuration(endedAt - startedAt),
    host ?? "-",
    error ?? "-",
  ]);
  return formatTable(["STARTED", "OCCURRENCE", "STATE", "ATTEMPT", "TOOK", "HOST", "ERROR"], rows);
}

export function formatJobs(jobs: readonly JobStatus[]): string {
  if (jobs.length === 0) return "No jobs.";
  const rows = jobs.map(({ job, state, latest, lastSucceededAt, nextAt, overdue, schedule, timeZone }) => [
    job,
    // Show a failed or abandoned state even if the job is overdue, because "OVERDUE" would wrongly blame the scheduler.
    overdue && state !== "failed" && state !== "abandoned" ? "OVERDUE" : (state ?? "-"),
    latest ? formatLatestOccurrence(latest) : "-",
    lastSucceededAt?.toISOString() ?? "-",
    nextAt?.toISOString() ?? "-",
    schedule === null ? "-" : timeZone === "UTC" ? schedule : `${schedule} ${timeZone}`,
  ]);
  return formatTable(["JOB", "STATE", "LATEST", "LAST SUCCESS", "NEXT", "SCHEDULE"], rows);
}

/** A job's state comes from the last run that started, so it doesn't describe an occurrence that was skipped. */
function formatLatestOccurrence({ occurrence, state, why }: RunRecord): string {
  const isDuplicateDelivery = why === "succeeded" || why === "running";
  return state === "skipped" && !isDuplicateDelivery ? `${occurrence} (skipped)` : occurrence;
}
