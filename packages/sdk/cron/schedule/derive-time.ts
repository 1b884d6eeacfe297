import { invalid } from "../../core/errors.ts";
import { HOUR_MS, MINUTE_MS } from "../../runs/check.ts";
import type { Schedule } from "./schedule.ts";
import { createTimes, type Times } from "./times.ts";

// Which time of its schedule a delivery stands for.

/** Longer delays are not a scheduler's: the run was started by hand, repeated, or fired in another zone. */
export const MAX_USUAL_DELAY_MS = HOUR_MS;

/** The default of `skewMs` for schedules of an hour or more. */
export const MAX_DEFAULT_SKEW_MS = MINUTE_MS;
const MIN_DEFAULT_SKEW_MS = 5000;

/**
 * Returns the scheduled time that a delivery at `nowMs` belongs to: the latest one, or the next one if this machine's
 * clock may be slow. For that, the next time must be at most `skewMs` away, and at most a quarter of the interval.
 * Otherwise, with short intervals, a late delivery would count for the next time.
 *
 * @param skewMs - Default: a second for each minute of the interval, from 5 to 60.
 * @throws HoldfastError `invalid-argument` if the schedule has no time in the past.
 */
export function deriveTime(times: Times, nowMs: number, skewMs?: number): number {
  const latest = times.atOrBefore(nowMs);
  const next = times.after(nowMs);
  if (next !== undefined) {
    const intervalMs = next - (latest ?? Number.NEGATIVE_INFINITY);
    if (next - nowMs <= Math.min(skewMs ?? defaultSkewMs(times, next, intervalMs), intervalMs / 4))
      return next;
  }
  if (latest === undefined)
    throw invalid("schedule has no time in the past: check its year, and this machine's clock.");
  return latest;
}

/** The interval after the time counts too: the first time of `* 9 * * *` must not take the firing of a minute before. */
function defaultSkewMs(times: Times, time: number, intervalBeforeMs: number): number {
  const intervalAfterMs = (times.after(time) ?? Number.POSITIVE_INFINITY) - time;
  const skewMs = Math.min(intervalBeforeMs, intervalAfterMs) / 60;
  return Math.min(Math.max(skewMs, MIN_DEFAULT_SKEW_MS), MAX_DEFAULT_SKEW_MS);
}

/**
 * Returns the time of the schedule that a named time stands for, or `undefined` if it has none. Schedulers may add the
 * seconds that they took to fire.
 */
export function matchTime(schedule: Schedule, namedMs: number): number | undefined {
  const latest = schedule.atOrBefore(namedMs);
  if (latest === undefined || latest === namedMs) return latest;
  return deriveFiring(schedule, namedMs, 0) === latest ? latest : undefined;
}

/**
 * Returns the moment for which a delivery at `nowMs` was fired, in whatever zone. Zones differ by whole minutes, so
 * only the seconds of the schedule say something about it.
 */
export function deriveFiring({ text }: Schedule, nowMs: number, skewMs = MIN_DEFAULT_SKEW_MS): number {
  const fields = text.split(" ");
  const hasSeconds = fields.length > 5 && !text.startsWith("cron(");
  const inEveryMinute = createTimes(`${hasSeconds ? fields[0] : 0} * * * * *`, "UTC", "cron");
  return deriveTime(inEveryMinute, nowMs, Math.min(skewMs, MIN_DEFAULT_SKEW_MS));
}
