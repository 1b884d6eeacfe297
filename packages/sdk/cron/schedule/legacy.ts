/** An occurrence of a job, with the names used in the database. */
export interface JobTask {
  readonly job: string;
  readonly occurrence: string;
}

/** The only notation that the first release recognized as a time. It treated all others as ids. */
const FORMER_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/;

/**
 * Returns the name under which the first release stored this occurrence, if it differs. For that release, `nightly `
 * and `nightly` were two jobs, and `+0100` and `+01:00` two occurrences. Earlier releases also kept the seconds that a
 * scheduler had added to a time. A success under the former name still counts.
 */
export function formerName(
  job: string,
  given: Date | string | undefined,
  task: JobTask,
): JobTask | undefined {
  const occurrence = given === undefined ? task.occurrence : formerOccurrence(given);
  return job === task.job && occurrence === task.occurrence ? undefined : { job, occurrence };
}

function formerOccurrence(given: Date | string): string {
  return typeof given === "string" && !FORMER_TIME.test(given) ? given : new Date(given).toISOString();
}
