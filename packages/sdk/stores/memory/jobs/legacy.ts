import { DAY_MS } from "../../../runs/check.ts";
import type { BeginAsk } from "../../../runs/commands/task-commands.ts";

/** Five or six fields, of which the last three allow any day, month and weekday. */
const EVERY_DAY = /^(\S+ ){2,3}\* \* \*$/;

/**
 * Workers built from commit 4bda6a2b don't tell the Durable Object how long to list a job: a week, or until 90 days
 * after its next scheduled run. The object can't parse schedules, so it assumes that run is a day or a year away.
 */
export function legacyListedMs({ schedule }: BeginAsk): number {
  if (schedule === null) return 7 * DAY_MS;
  return (90 + (EVERY_DAY.test(schedule) ? 1 : 366)) * DAY_MS;
}
