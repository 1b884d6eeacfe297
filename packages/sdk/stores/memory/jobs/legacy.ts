import { DAY_MS } from "../../../runs/check.ts";
import type { BeginAsk } from "../../../runs/commands/task-commands.ts";

/** Five or six fields, of which the last three allow any day, month and weekday. */
const EVERY_DAY = /^(\S+ ){2,3}\* \* \*$/;

/**
 * Returns how long to list a job if the request has no `listedMs`, which Workers built from commit 4bda6a2b don't send.
 * An unscheduled job is listed for a week, and a scheduled job until 90 days after its next run. The Durable Object
 * can't parse schedules, so it assumes the next run is a day away if the job runs every day, and a year away otherwise.
 */
export function legacyListedMs({ schedule }: BeginAsk): number {
  if (schedule === null) return 7 * DAY_MS;
  return (90 + (EVERY_DAY.test(schedule) ? 1 : 366)) * DAY_MS;
}
