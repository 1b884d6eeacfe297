import type { BeginAsk } from "../../runs/commands/task-commands.ts";
import { DAY_MS, TASK_LIMITS } from "../../runs/limits-and-validation.ts";
import { parseStoredSchedule, type Schedule, timesBetween } from "./parse-schedule.ts";

export const MIN_OCCURRENCE_RETENTION_MS = 7 * DAY_MS;
/** A scheduled job's history is kept at least this long after a run. */
export const HISTORY_RETENTION_MS = 90 * DAY_MS;
const RETAINED_OCCURRENCES = 5;

/** The default spans several scheduled runs, so a monthly run is kept for more than a month. */
export function defaultRetentionMs(schedule: Schedule | undefined, scheduledAt: number): number {
  if (!schedule) return MIN_OCCURRENCE_RETENTION_MS;
  const { max } = TASK_LIMITS.keepForMs;
  const lastRetainedTime = timesBetween(schedule, scheduledAt, scheduledAt + max, RETAINED_OCCURRENCES)[
    RETAINED_OCCURRENCES - 1
  ];
  return lastRetainedTime === undefined
    ? max
    : Math.max(lastRetainedTime - scheduledAt, MIN_OCCURRENCE_RETENTION_MS);
}

/**
 * Minimum time a job stays listed after a run. It's independent of `keepForMs`, because the status must outlive
 * results. A scheduled job stays listed for 90 days after its first missed run.
 */
export function listingRetentionMs(
  beginRequest: Pick<BeginAsk, "schedule" | "timeZone" | "scheduledAt">,
): number {
  const schedule = parseStoredSchedule(beginRequest);
  if (!schedule) return MIN_OCCURRENCE_RETENTION_MS;
  // A run identified by an ID has no scheduled time to measure from, so use the schedule's first interval. It doesn't
  // matter which interval is used.
  const baseTime = beginRequest.scheduledAt ?? schedule.after(0) ?? 0;
  const intervalMs = (schedule.after(baseTime) ?? baseTime) - baseTime;
  return intervalMs + HISTORY_RETENTION_MS;
}
