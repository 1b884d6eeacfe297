import type { BeginAsk } from "../../../runs/commands/task-commands.ts";
import { DAY_MS } from "../../../runs/limits-and-validation.ts";

/** Matches a schedule of five or six fields whose day, month, and weekday fields are all `*`. */
const DAILY_SCHEDULE_PATTERN = /^(\S+ ){2,3}\* \* \*$/;

/**
 * Returns how long to keep a job in the job list if the request has no `listedMs`. Workers built from prerelease 6
 * don't send that field.
 *
 * An unscheduled job is listed for a week. A scheduled job is listed until 90 days after its next run. The Durable
 * Object can't parse schedules, so it assumes that the next run is a day away if the job runs every day, and a year
 * away otherwise.
 */
export function legacyJobListRetentionMs({ schedule }: BeginAsk): number {
  if (schedule === null) return 7 * DAY_MS;
  return (90 + (DAILY_SCHEDULE_PATTERN.test(schedule) ? 1 : 366)) * DAY_MS;
}
