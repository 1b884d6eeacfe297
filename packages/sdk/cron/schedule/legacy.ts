import type { JobTask } from "./occurrence.ts";

// Computes the names that earlier builds stored runs under. A success under one of those names still counts.
//
// - Prerelease 1 treated `nightly ` and `nightly` as different jobs, and `+0100` and `+01:00` as different occurrences.
// - Prerelease 3 and earlier kept the seconds that a scheduler added to a time.

/** The only format that prerelease 1 recognized as a time. It treated all others as IDs. */
const LEGACY_TIME_PATTERN = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/;

/**
 * Returns the names those builds used for `task`, if they differ.
 *
 * @param job - The job as the caller passed it.
 * @param inputOccurrence - The occurrence as the caller passed it. Occurrences derived from a schedule haven't changed.
 */
export function toLegacyTask(
  task: JobTask,
  job: string,
  inputOccurrence: Date | string = task.occurrence,
): JobTask | undefined {
  const occurrence =
    typeof inputOccurrence === "string" && !LEGACY_TIME_PATTERN.test(inputOccurrence)
      ? inputOccurrence
      : new Date(inputOccurrence).toISOString();
  return job === task.job && occurrence === task.occurrence ? undefined : { job, occurrence };
}
