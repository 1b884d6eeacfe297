import { DAY_MS, TASK_LIMITS } from "../../runs/check.ts";
import type { BeginAsk } from "../../runs/commands/task-commands.ts";
import { parseStored, type Schedule, timesBetween } from "./schedule.ts";

// How long occurrences and jobs are remembered.

const MIN_OCCURRENCE_KEEP_MS = 7 * DAY_MS;
/** The history of a job with a schedule lasts at least this long after a run. */
export const LISTED_AS_MISSED_MS = 90 * DAY_MS;
const TIMES_REMEMBERED = 5;

/**
 * The default of `keepForMs`. It covers several times of the schedule, so that a monthly run is remembered for more
 * than a month.
 */
export function defaultKeepMs(schedule: Schedule | undefined, scheduledAt: number): number {
  if (!schedule) return MIN_OCCURRENCE_KEEP_MS;
  const { max } = TASK_LIMITS.keepForMs;
  const last = timesBetween(schedule, scheduledAt, scheduledAt + max, TIMES_REMEMBERED)[TIMES_REMEMBERED - 1];
  return last === undefined ? max : Math.max(last - scheduledAt, MIN_OCCURRENCE_KEEP_MS);
}

/**
 * How long a job is listed after a run, at least. It does not depend on `keepForMs`, since the status has to outlive
 * results. A job with a schedule is listed until 90 days after the first time that it misses.
 */
export function listedForMs(run: Pick<BeginAsk, "schedule" | "timeZone" | "scheduledAt">): number {
  const schedule = parseStored(run);
  if (!schedule) return MIN_OCCURRENCE_KEEP_MS;
  // For a run with an id, any interval of the schedule will do.
  const from = run.scheduledAt ?? schedule.after(0) ?? 0;
  const untilNextMs = (schedule.after(from) ?? from) - from;
  return untilNextMs + LISTED_AS_MISSED_MS;
}
