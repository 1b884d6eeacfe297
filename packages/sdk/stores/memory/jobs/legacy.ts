import { DAY_MS } from "../../../runs/check.ts";
import type { BeginAsk } from "../../../runs/commands/task-commands.ts";

/** Five or six fields, of which the last three allow any day, month and weekday. */
const EVERY_DAY = /^(\S+ ){2,3}\* \* \*$/;

/**
 * A Worker of 4bda6a2b does not tell its Durable Object how long a job is listed: for a week, or until 90 days after the
 * next time of its schedule. The object has no parser of schedules, so it allows a day or a year for that time.
 */
export function legacyListedMs({ schedule }: BeginAsk): number {
  if (schedule === null) return 7 * DAY_MS;
  return (90 + (EVERY_DAY.test(schedule) ? 1 : 366)) * DAY_MS;
}
