import type { JobTask } from "./occurrence.ts";

// Some formats store a run under the names that its caller passed. A success under those names still counts.
//
// - b1fa972's format treats `nightly ` and `nightly` as different jobs, and `+0100` and `+01:00` as different occurrences.
// - Formats up to 9f9c896a's keep the seconds that a scheduler added to a time.

/** The only notation that b1fa972's format stores as a time. It stores all others as IDs. */
const STRICT_TIME_PATTERN = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/;

/**
 * Returns the names that those formats use for `task`, if they differ.
 *
 * @param job - The job as the caller passed it.
 * @param inputOccurrence - The occurrence as the caller passed it. Occurrences derived from a schedule haven't changed.
 */
export function toUnnormalizedTask(
  task: JobTask,
  job: string,
  inputOccurrence: Date | string = task.occurrence,
): JobTask | undefined {
  const occurrence =
    typeof inputOccurrence === "string" && !STRICT_TIME_PATTERN.test(inputOccurrence)
      ? inputOccurrence
      : new Date(inputOccurrence).toISOString();
  return job === task.job && occurrence === task.occurrence ? undefined : { job, occurrence };
}
