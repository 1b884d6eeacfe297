import { invalid } from "../../core/errors.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS, TASK_LIMITS } from "../check.ts";
import { parseTime } from "./iso-time.ts";
import { type Schedule, timesBetween } from "./schedule.ts";

/** Identifies a run of a job. All deliveries of the run have the same occurrence. */
export interface Occurrence {
  readonly id: string;
  readonly scheduledAt: number | undefined;
}

/**
 * Reads the occurrence that the caller passes. All notations of a time are the same occurrence.
 *
 * @throws HoldfastError `invalid-argument` if it is invalid, or a time in the future.
 */
export function namedOccurrence(given: Date | string, latestMs: number): Occurrence {
  const scheduledAt = readTime(given);
  if (scheduledAt === undefined) return { id: checkId(given as string), scheduledAt };
  const id = new Date(scheduledAt).toISOString();
  if (scheduledAt > latestMs)
    throw invalid(
      `occurrence ${id} is in the future by this machine's clock; pass the time for which the run was scheduled.`,
    );
  return { id, scheduledAt };
}

/** Returns `undefined` for an id. */
function readTime(given: unknown): number | undefined {
  if (given instanceof Date) {
    const ms = given.getTime();
    if (!Number.isSafeInteger(ms) || ms < 0) throw invalid("occurrence must be a valid Date after 1970.");
    return ms;
  }
  if (typeof given !== "string" || given.length > TASK_LIMITS.occurrenceLength) throw noOccurrence();
  return parseTime(given);
}

/** Returns the id in one form: without surrounding blanks, and in Unicode's normal form NFC. */
function checkId(given: string): string {
  const id = given.normalize("NFC").trim();
  if (!/^[^\p{Cc}\p{Cs}]+$/u.test(id)) throw noOccurrence();
  return id;
}

function noOccurrence(): Error {
  return invalid(
    `occurrence must be a Date, an ISO time, or an id of 1 to ${TASK_LIMITS.occurrenceLength} UTF-16 units without control characters.`,
  );
}

export function occurrenceAt(scheduledAt: number): Occurrence {
  return { id: new Date(scheduledAt).toISOString(), scheduledAt };
}

/**
 * Returns the time of the schedule that a named time stands for, or `undefined` if it has none. Schedulers may add the
 * seconds that they took to fire.
 */
export function matchTime(schedule: Schedule, namedMs: number): number | undefined {
  const latest = schedule.atOrBefore(namedMs);
  return latest !== undefined && firingInAnyZone(schedule, namedMs, latest, 0) <= latest ? latest : undefined;
}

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
export function deriveTime(schedule: Schedule, nowMs: number, skewMs?: number): number {
  const latest = schedule.atOrBefore(nowMs);
  const next = schedule.after(nowMs);
  if (next !== undefined) {
    const intervalMs = next - (latest ?? Number.NEGATIVE_INFINITY);
    if (next - nowMs <= Math.min(skewMs ?? defaultSkewMs(schedule, next, intervalMs), intervalMs / 4))
      return next;
  }
  if (latest === undefined)
    throw invalid("schedule has no time in the past: check its year, and this machine's clock.");
  return latest;
}

/** The interval after the time counts too: the first time of `* 9 * * *` must not take the firing of a minute before. */
function defaultSkewMs(schedule: Schedule, time: number, intervalBeforeMs: number): number {
  const intervalAfterMs = (schedule.after(time) ?? Number.POSITIVE_INFINITY) - time;
  const skewMs = Math.min(intervalBeforeMs, intervalAfterMs) / 60;
  return Math.min(Math.max(skewMs, MIN_DEFAULT_SKEW_MS), MAX_DEFAULT_SKEW_MS);
}

/** Time zones differ by multiples of this. */
const ZONE_STEP_MS = 15 * MINUTE_MS;
/** Two days of a schedule that has every minute. */
const MAX_NEARBY_TIMES = 2 * 24 * 60;

/**
 * Returns the occurrence of a delivery that is a firing of the same expression in another time zone, if counting it for
 * the scheduled time `latest` would lose a run. Debian's cron, for one, ignores `CRON_TZ`.
 *
 * With `0 9-17 * * *` fired an hour late, the deliveries of 17:00 and of 18:00 would both count for 17:00. So the second
 * is named after its own time. It has no scheduled time, since the schedule has none for it.
 */
export function occurrenceInOtherZone(
  schedule: Schedule,
  nowMs: number,
  latest: number,
  skewMs = MIN_DEFAULT_SKEW_MS,
): Occurrence | undefined {
  const firing = firingInAnyZone(schedule, nowMs, latest, Math.min(skewMs, MIN_DEFAULT_SKEW_MS));
  if (firing <= latest) return undefined;
  const nearby = timesBetween(schedule, firing - DAY_MS, firing + DAY_MS, MAX_NEARBY_TIMES);
  const wouldBeLost = nearby.some((time, i) => {
    const previous = nearby[i - 1];
    const offsetMs = firing - time;
    // When clocks in the other zone go forward, a punctual firing becomes an hour early, and lands on the previous one.
    if (offsetMs === -HOUR_MS) return true;
    return previous !== undefined && offsetMs % ZONE_STEP_MS === 0 && previous + offsetMs >= latest;
  });
  return wouldBeLost ? { id: new Date(firing).toISOString(), scheduledAt: undefined } : undefined;
}

/**
 * The moment for which a delivery at `nowMs` was fired. In every zone it has one of the seconds of the schedule. It may
 * be early by no more than in `deriveTime`, or a punctual delivery would take the name of the next one.
 */
function firingInAnyZone(schedule: Schedule, nowMs: number, scheduled: number, skewMs: number): number {
  const startOfMinute = (ms: number) => Math.floor(ms / MINUTE_MS) * MINUTE_MS;
  const minute = startOfMinute(scheduled);
  const times = timesBetween(schedule, minute - 1, minute + MINUTE_MS - 1, 60);
  const pastMinute = times.map((time) => time + startOfMinute(nowMs - time));
  const [latest, next] = [Math.max(...pastMinute), Math.min(...pastMinute) + MINUTE_MS];
  return next - nowMs <= Math.min(skewMs, (next - latest) / 4) ? next : latest;
}
