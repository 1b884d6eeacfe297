import { invalid } from "../../core/errors.ts";
import { HOUR_MS, MINUTE_MS } from "../../runs/limits-and-validation.ts";
import type { Schedule } from "./parse-schedule.ts";
import { createScheduledTimes, type ScheduledTimes } from "./scheduled-times.ts";

/** A run that starts later than this was started manually, retried, or fired in another time zone. */
export const MAX_TYPICAL_DELAY_MS = HOUR_MS;

/** The default `skewMs` for intervals of an hour or more. */
export const MAX_DEFAULT_SKEW_MS = MINUTE_MS;
const MIN_DEFAULT_SKEW_MS = 5000;

/**
 * Returns the scheduled time for a delivery at `nowMs`: the latest one, or the next one if this machine's clock may be
 * slow. The next time must be within both `skewMs` and a quarter of the interval. Otherwise, with short intervals, a
 * late delivery would be attributed to the next run.
 *
 * @param skewMs - Default: one second per minute of the interval, from 5 to 60 seconds.
 * @throws HoldfastError `invalid-argument` if the schedule has no time in the past.
 */
export function deriveScheduledTime(scheduledTimes: ScheduledTimes, nowMs: number, skewMs?: number): number {
  const latestTime = scheduledTimes.atOrBefore(nowMs);
  const nextTime = scheduledTimes.after(nowMs);
  if (nextTime !== undefined) {
    const intervalMs = nextTime - (latestTime ?? Number.NEGATIVE_INFINITY);
    if (
      nextTime - nowMs <=
      Math.min(skewMs ?? defaultSkewMs(scheduledTimes, nextTime, intervalMs), intervalMs / 4)
    )
      return nextTime;
  }
  if (latestTime === undefined)
    throw invalid("schedule has no past run times: check its year field and this machine's clock.");
  return latestTime;
}

/**
 * Computes the default `skewMs` from the interval before `scheduledTime` or the one after it, whichever is shorter.
 * Otherwise, with `* 9 * * *`, the long gap before 9:00 would allow so much skew that a delivery at 8:59 would count as
 * the 9:00 run.
 */
function defaultSkewMs(
  scheduledTimes: ScheduledTimes,
  scheduledTime: number,
  intervalBeforeMs: number,
): number {
  const intervalAfterMs = (scheduledTimes.after(scheduledTime) ?? Number.POSITIVE_INFINITY) - scheduledTime;
  const skewMs = Math.min(intervalBeforeMs, intervalAfterMs) / 60;
  return Math.min(Math.max(skewMs, MIN_DEFAULT_SKEW_MS), MAX_DEFAULT_SKEW_MS);
}

/**
 * Returns the scheduled time matching `reportedTimestamp`, or `undefined` if none does. `reportedTimestamp` may be some
 * seconds past the scheduled time, because schedulers may include their delay in firing.
 */
export function matchScheduledTime(schedule: Schedule, reportedTimestamp: number): number | undefined {
  const latestTime = schedule.atOrBefore(reportedTimestamp);
  if (latestTime === undefined || latestTime === reportedTimestamp) return latestTime;
  return roundDownToTrigger(schedule, reportedTimestamp) === latestTime ? latestTime : undefined;
}

/** Returns the latest instant that matches the schedule's seconds field, in any minute. */
function roundDownToTrigger({ text }: Schedule, timestamp: number): number | undefined {
  const fields = text.split(" ");
  const hasSeconds = fields.length > 5 && !text.startsWith("cron(");
  return createScheduledTimes(`${hasSeconds ? fields[0] : 0} * * * * *`, "UTC", "cron").atOrBefore(timestamp);
}
