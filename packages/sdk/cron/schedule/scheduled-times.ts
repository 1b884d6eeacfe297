import { Cron } from "croner";
import { DAY_MS } from "../../runs/validate.ts";

// Uses croner to compute an expression's scheduled times, in milliseconds since the epoch.

export interface Times {
  after(ms: number): number | undefined;
  atOrBefore(ms: number): number | undefined;
}

/** How to handle clock changes: like cron(8), or like EventBridge, which omits skipped times and never repeats one. */
export type ClockChanges = "cron" | "aws";

/** `L-3` is three days before the last day of the month. `L-3W` is the nearest weekday to that. */
const BEFORE_LAST_DAY = /^L-(\d|[12]\d|30)(W?)$/i;

/**
 * Accepts a nickname or an expression in croner's syntax.
 *
 * @throws Croner's error if the expression is invalid.
 */
export function createTimes(text: string, timeZone: string, clockChanges: ClockChanges): Times {
  const fields = text.split(" ");
  const dayField = fields.length === 5 ? 2 : 3;
  const days = fields[dayField]?.split(",") ?? [];
  if (!days.some((day) => BEFORE_LAST_DAY.test(day))) return cronerTimes(text, timeZone, clockChanges);
  // Croner can't count from the end of a month, so build one expression per month length with explicit days.
  const byLength = new Map<number, Times>();
  for (const length of [28, 29, 30, 31]) {
    const plainDays = days.flatMap((day) => countFromStart(day, length)).join(",");
    if (plainDays === "") continue;
    const plain = fields.map((field, i) => (i === dayField ? plainDays : field)).join(" ");
    byLength.set(length, cronerTimes(plain, timeZone, clockChanges));
  }
  return monthByMonth(byLength, cronerTimes("0 0 1 * *", timeZone, "cron"));
}

/** Converts `L-3` to a day number, or drops it if the month is too short. Other days are unchanged. */
function countFromStart(day: string, length: number): string[] {
  const [, before, nearestWeekday] = BEFORE_LAST_DAY.exec(day) ?? [];
  if (before === undefined) return [day];
  return length > Number(before) ? [`${length - Number(before)}${nearestWeekday}`] : [];
}

function cronerTimes(text: string, timezone: string, clockChanges: ClockChanges): Times {
  const pattern = text.startsWith("@") ? text : asFixedTimes(text, clockChanges === "aws");
  // A fixed offset is much faster than a named zone, and the Workers free plan allows 10 ms of CPU time.
  const zone = timezone === "UTC" ? { utcOffset: 0 } : { timezone };
  const cron = new Cron(pattern, { ...zone, mode: "auto", fixedTimeRule: "no-wildcard", paused: true });
  // When the clocks skip a scheduled time, croner moves it to the end of the gap, but EventBridge omits it. A moved
  // time no longer matches the pattern.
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
 * Expands steps in the time-of-day fields into lists so croner treats them as fixed times. `all` also expands
 * asterisks.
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
 * Expands `0-59/15` to `0,15,30,45`. During clock changes, cron(8) treats both forms as fixed times. Croner does so
 * only for the list, and treats the step form as an interval.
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
