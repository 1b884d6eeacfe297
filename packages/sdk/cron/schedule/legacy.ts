import type { JobTask } from "./occurrence.ts";

// Only for the names under which earlier builds stored a run. A success under such a name still counts.
//
// - For b1fa972, `nightly ` and `nightly` were two jobs, and `+0100` and `+01:00` were two occurrences.
// - Builds up to 9f9c896a kept the seconds that a scheduler had added to a time.

/** The only notation that b1fa972 recognized as a time. It treated all others as ids. */
const LEGACY_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/;

/**
 * Returns the names that those builds gave to `task`, if they differ.
 *
 * @param job - The job as the caller passed it.
 * @param given - The occurrence as the caller passed it. One that was derived from a schedule has not changed.
 */
export function legacyTask(
  task: JobTask,
  job: string,
  given: Date | string = task.occurrence,
): JobTask | undefined {
  const occurrence =
    typeof given === "string" && !LEGACY_TIME.test(given) ? given : new Date(given).toISOString();
  return job === task.job && occurrence === task.occurrence ? undefined : { job, occurrence };
}
