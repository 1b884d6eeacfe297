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
 * Another workflow run is a real duplicate, such as a fallback trigger. So is a step that's repeated on one runner. But
 * GitHub never delivers one attempt twice, so on another runner, it's a job with its own work to do.
 */
export function gitHubSource(options: Pick<CronRunOptions, "whenRunning">): RunSource | undefined {
  if (!isOnGitHub()) return undefined;
  const { GITHUB_RUN_ID: run, GITHUB_RUN_ATTEMPT: attempt, RUNNER_NAME: runner } = process.env;
  return {
    platform: PLATFORM,
    fields: { run, attempt, runner },
    findConflict: ({ fields }) =>
      !allowsSharedOccurrence(options) && isOtherMatrixJob({ run, attempt, runner }, fields)
        ? MATRIX_REMEDY
        : undefined,
  };
}

/** Returns the `run`, `attempt`, and `runner` in a run's metadata, where they're known. */
export function readGitHubSource(metadata: unknown): RunSource["fields"] {
  return readSource(metadata, PLATFORM) ?? {};
}

export function isOtherMatrixJob(a: RunSource["fields"], b: RunSource["fields"]): boolean {
  const areKnown = Boolean(a.run && a.runner && b.runner);
  return areKnown && a.run === b.run && a.attempt === b.attempt && a.runner !== b.runner;
}
