import { Cron } from "croner";
import { DAY_MS } from "../../runs/check.ts";

// The times of an expression, computed by croner. All are in milliseconds since the epoch.

export interface Times {
  /** Returns the first time after this moment, or `undefined` if there is none. */
  after(ms: number): number | undefined;
  /** Returns the last time at or before this moment. */
  atOrBefore(ms: number): number | undefined;
}

/** What happens when clocks change: as in cron(8), or as in EventBridge, which omits skipped times and repeats none. */
export type ClockChanges = "cron" | "aws";

/** `L-3`: three days before the last day of the month. `L-3W`: the weekday nearest to that. */
const BEFORE_LAST_DAY = /^L-(\d|[12]\d|30)(W?)$/i;

/**
 * Returns the times of a nickname, or of an expression in croner's notation.
 *
 * @throws The error of croner for an invalid expression.
 */
export function createTimes(text: string, timeZone: string, clockChanges: ClockChanges): Times {
  const fields = text.split(" ");
  const dayField = fields.length === 5 ? 2 : 3;
  const days = fields[dayField]?.split(",") ?? [];
  if (!days.some((day) => BEFORE_LAST_DAY.test(day))) return cronerTimes(text, timeZone, clockChanges);
  // Croner cannot count from the end of a month, so each length of a month gets an expression with plain days.
  const byLength = new Map<number, Times>();
  for (const length of [28, 29, 30, 31]) {
    const plainDays = days.flatMap((day) => countFromStart(day, length)).join(",");
    if (plainDays === "") continue;
    const plain = fields.map((field, i) => (i === dayField ? plainDays : field)).join(" ");
    byLength.set(length, cronerTimes(plain, timeZone, clockChanges));
  }
  return monthByMonth(byLength, cronerTimes("0 0 1 * *", timeZone, "cron"));
}

/** Returns `L-3` as a day of a month with this length, or nothing if that is too short. Other days stay as they are. */
function countFromStart(day: string, length: number): string[] {
  const [, before, nearestWeekday] = BEFORE_LAST_DAY.exec(day) ?? [];
  if (before === undefined) return [day];
  return length > Number(before) ? [`${length - Number(before)}${nearestWeekday}`] : [];
}

function cronerTimes(text: string, timezone: string, clockChanges: ClockChanges): Times {
  const pattern = text.startsWith("@") ? text : asFixedTimes(text, clockChanges === "aws");
  // A fixed offset is much faster than a named zone, and the free plan of Workers has 10 ms of CPU time.
  const zone = timezone === "UTC" ? { utcOffset: 0 } : { timezone };
  const cron = new Cron(pattern, { ...zone, mode: "auto", fixedTimeRule: "no-wildcard", paused: true });
  // Croner moves a skipped time to the end of the gap.
  const isOmitted = (at: Date) => clockChanges === "aws" && !cron.match(at);
  return {
    after(ms) {
      let next = cron.nextRun(new Date(ms));
      while (next && isOmitted(next)) next = cron.nextRun(next);
      return next?.getTime();
    },
    atOrBefore(ms) {
      let [last] = cron.previousRuns(1, new Date(ms + 1));
      while (last && isOmitted(last)) [last] = cron.previousRuns(1, last);
      return last?.getTime();
    },
  };
}

/** Leap years can be eight years apart. */
const MAX_MONTHS_SEARCHED = 8 * 12 + 1;

/** Searches each month with the times for its length. */
function monthByMonth(byLength: ReadonlyMap<number, Times>, monthStarts: Times): Times {
  function monthAt(ms: number) {
    const start = monthStarts.atOrBefore(ms) ?? 0;
    const end = monthStarts.after(ms) ?? Number.POSITIVE_INFINITY;
    return { start, end, times: byLength.get(Math.round((end - start) / DAY_MS)) };
  }
  return {
    after(ms) {
      let from = ms;
      for (let months = 0; months < MAX_MONTHS_SEARCHED; months++) {
        const { end, times } = monthAt(from + 1);
        const next = times?.after(from);
        if (next !== undefined && next < end) return next;
        from = end - 1;
      }
      return undefined;
    },
    atOrBefore(ms) {
      let to = ms;
      for (let months = 0; months < MAX_MONTHS_SEARCHED; months++) {
        const { start, times } = monthAt(to);
        const last = times?.atOrBefore(to);
        if (last !== undefined && last >= start) return last;
        to = start - 1;
      }
      return undefined;
    },
  };
}

/**
 * Replaces steps in the time of day by lists, so that croner treats them as fixed times. With `all`, asterisks as well.
 */
function asFixedTimes(text: string, all: boolean): string {
  const fields = text.split(" ");
  const hour = fields.length - (fields.length === 7 ? 5 : 4);
  const list = (field: string, i: number) =>
    listSteps(all ? field.replaceAll("*", i === hour ? "0-23" : "0-59") : field);
  return fields.map((field, i) => (i > hour ? field : list(field, i))).join(" ");
}

const STEPS = /(\d+)-(\d+)\/(\d+)/g;

/**
 * Replaces steps by lists: `0-59/15` becomes `0,15,30,45`. When clocks change, cron(8) treats both as fixed times, but
 * croner treats steps as intervals.
 */
function listSteps(field: string): string {
  return field.replace(STEPS, (steps, from: string, to: string, by: string) => {
    const [first, last, step] = [Number(from), Number(to), Number(by)];
    if (step === 0 || last < first || last > 59) return steps;
    return Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, i) => first + i * step).join(
      ",",
    );
  });
}
