import type { CronRunOptions } from "@holdfast/sdk/cron";
import { type RunSource, readSource } from "@holdfast/sdk/internal";

const PLATFORM = "github";

export const MATRIX_REMEDY =
  "Another job of this workflow run has the same job name, as in a matrix. Add the matrix values to --job, so that each one runs.";

export function isOnGitHub(): boolean {
  return process.env.GITHUB_ACTIONS === "true";
}

/**
 * Whether this is a scheduled GitHub Actions run. Such a run may start late, so it isn't treated as off schedule.
 * Manual and push-triggered runs get no such allowance: they're never late, and the step must fail if their work is
 * skipped.
 */
export function isGitHubSchedule(): boolean {
  return isOnGitHub() && (process.env.GITHUB_EVENT_NAME || "schedule") === "schedule";
}

/** `--when-running wait` isn't the default, so it says that the caller wants another job's result. */
export function allowsSharedOccurrence({ whenRunning }: Pick<CronRunOptions, "whenRunning">): boolean {
  return whenRunning === "wait";
}

/**
 * Another workflow run is a real duplicate, such as a fallback trigger. So is a command that's repeated within one of
 * the workflow's jobs. But GitHub never delivers one attempt twice, so another job of that attempt has its own work to do.
 */
export function gitHubSource(options: Pick<CronRunOptions, "whenRunning">): RunSource | undefined {
  if (!isOnGitHub()) return undefined;
  const { env } = process;
  const ownFields = {
    run: env.GITHUB_RUN_ID,
    attempt: env.GITHUB_RUN_ATTEMPT,
    runner: env.RUNNER_NAME,
    job: env.GITHUB_JOB,
    step: env.GITHUB_ACTION,
    // The runner makes up one UUID for each job that it executes, and another for each step's files. Workflows
    // overwrite the first with a constant to keep their daemons alive.
    jobExecution: env.RUNNER_TRACKING_ID?.startsWith("github_")
      ? env.RUNNER_TRACKING_ID.slice(-12)
      : undefined,
    stepExecution: env.GITHUB_ENV?.slice(-12),
  };
  return {
    platform: PLATFORM,
    fields: ownFields,
    findConflict: ({ fields }) =>
      !allowsSharedOccurrence(options) && isOtherMatrixJob(ownFields, fields) ? MATRIX_REMEDY : undefined,
  };
}

/** Returns the fields of `gitHubSource` in a run's metadata, where they're known. */
export function readGitHubSource(metadata: unknown): RunSource["fields"] {
  return readSource(metadata, PLATFORM) ?? {};
}

/** GitHub doesn't expose the matrix values, and the jobs of a matrix can take turns on one self-hosted runner. */
export function isOtherMatrixJob(a: RunSource["fields"], b: RunSource["fields"]): boolean {
  if (!a.run || a.run !== b.run || a.attempt !== b.attempt) return false;
  const isKnown = (field: string) => Boolean(a[field] && b[field]);
  const differs = (field: string) => isKnown(field) && a[field] !== b[field];
  if (differs("runner") || differs("job")) return true;
  if (isKnown("jobExecution")) return differs("jobExecution");
  // A container doesn't get the job's UUID, but one job executes each of its steps only once.
  return a.step === b.step && differs("stepExecution");
}
