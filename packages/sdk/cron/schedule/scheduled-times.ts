import { Cron } from "croner";
import { DAY_MS } from "../../runs/limits-and-validation.ts";

// Uses croner to compute an expression's scheduled times, in milliseconds since the epoch.

export interface ScheduledTimes {
  after(timestamp: number): number | undefined;
  atOrBefore(timestamp: number): number | undefined;
}

/** How to handle clock changes: like cron(8), or like EventBridge, which omits skipped times and never repeats one. */
export type DstRule = "cron" | "aws";

/** `L-3` is three days before the last day of the month. `L-3W` is the nearest weekday to that. */
const DAYS_BEFORE_LAST_PATTERN = /^L-(\d|[12]\d|30)(W?)$/i;

/**
 * Accepts an alias or an expression in croner's syntax.
 *
 * @throws Croner's error if the expression is invalid.
 */
export function createScheduledTimes(
  cronExpression: string,
  timeZone: string,
  dstRule: DstRule,
): ScheduledTimes {
  const fields = cronExpression.split(" ");
  const dayFieldIndex = hourFieldIndex(fields) + 1;
  const days = fields[dayFieldIndex]?.split(",") ?? [];
  if (!days.some((day) => DAYS_BEFORE_LAST_PATTERN.test(day)))
    return createCronerTimes(cronExpression, timeZone, dstRule);
  // Unless it starts with a plus sign, a weekday matches even in a month that's too short for any of the days.
  const isWeekdayEnough = !/^([*?]$|\+)/.test(fields[dayFieldIndex + 2] ?? "*");
  // Croner can't count from the end of a month, so build one expression per month length with explicit days.
  const timesByMonthLength = new Map<number, ScheduledTimes>();
  for (const monthLength of [28, 29, 30, 31]) {
    const explicitDays = days.flatMap((day) => resolveDayOfMonth(day, monthLength)).join(",");
    if (explicitDays === "" && !isWeekdayEnough) continue;
    const expression = fields
      .map((field, i) => (i === dayFieldIndex ? explicitDays || "*" : field))
      .join(" ");
    timesByMonthLength.set(monthLength, createCronerTimes(expression, timeZone, dstRule));
  }
  return combineByMonthLength(timesByMonthLength, createCronerTimes("0 0 1 * *", timeZone, "cron"));
}

/** Five fields start with the minute. Six or seven start with the second. */
function hourFieldIndex(fields: readonly string[]): number {
  return fields.length === 5 ? 1 : 2;
}

/** Converts `L-3` to a day number, or drops it if the month is too short. Other days are unchanged. */
function resolveDayOfMonth(day: string, monthLength: number): string[] {
  const [, daysBeforeLast, weekdaySuffix] = DAYS_BEFORE_LAST_PATTERN.exec(day) ?? [];
  if (daysBeforeLast === undefined) return [day];
  return monthLength > Number(daysBeforeLast)
    ? [`${monthLength - Number(daysBeforeLast)}${weekdaySuffix}`]
    : [];
}

function createCronerTimes(cronExpression: string, timezone: string, dstRule: DstRule): ScheduledTimes {
  const pattern = cronExpression.startsWith("@")
    ? cronExpression
    : asFixedTimes(cronExpression, dstRule === "aws");
  // A fixed offset is much faster than a named zone, and the Workers free plan allows 10 ms of CPU time.
  const zoneOptions = timezone === "UTC" ? { utcOffset: 0 } : { timezone };
  const cron = new Cron(pattern, {
    ...zoneOptions,
    mode: "auto",
    fixedTimeRule: "no-wildcard",
    paused: true,
  });
  // When the clocks skip a scheduled time, croner moves it to the end of the gap, but EventBridge omits it. A moved
  // time no longer matches the pattern.
  const isSkippedByDst = (date: Date) => dstRule === "aws" && !cron.match(date);
  return {
    after(timestamp) {
      let nextRun = cron.nextRun(new Date(timestamp));
      while (nextRun && isSkippedByDst(nextRun)) nextRun = cron.nextRun(nextRun);
      return nextRun?.getTime();
    },
    atOrBefore(timestamp) {
      let [previousRun] = cron.previousRuns(1, new Date(timestamp + 1));
      while (previousRun && isSkippedByDst(previousRun)) [previousRun] = cron.previousRuns(1, previousRun);
      return previousRun?.getTime();
    },
  };
}

/** Leap years can be eight years apart. */
const MAX_MONTHS_SEARCHED = 8 * 12 + 1;

function combineByMonthLength(
  timesByMonthLength: ReadonlyMap<number, ScheduledTimes>,
  monthStarts: ScheduledTimes,
): ScheduledTimes {
  function monthAt(timestamp: number) {
    const start = monthStarts.atOrBefore(timestamp) ?? 0;
    const end = monthStarts.after(timestamp) ?? Number.POSITIVE_INFINITY;
    return { start, end, times: timesByMonthLength.get(Math.round((end - start) / DAY_MS)) };
  }
  return {
    after(timestamp) {
      let searchStartTime = timestamp;
      for (let monthsSearched = 0; monthsSearched < MAX_MONTHS_SEARCHED; monthsSearched++) {
        const { end, times } = monthAt(searchStartTime + 1);
        const nextRun = times?.after(searchStartTime);
        if (nextRun !== undefined && nextRun < end) return nextRun;
        searchStartTime = end - 1;
      }
      return undefined;
    },
    atOrBefore(timestamp) {
      let searchEndTime = timestamp;
      for (let monthsSearched = 0; monthsSearched < MAX_MONTHS_SEARCHED; monthsSearched++) {
        const { start, times } = monthAt(searchEndTime);
        const previousRun = times?.atOrBefore(searchEndTime);
        if (previousRun !== undefined && previousRun >= start) return previousRun;
        searchEndTime = start - 1;
      }
      return undefined;
    },
  };
}

/**
 * Expands steps in the time-of-day fields into lists so croner treats them as fixed times. `expandWildcards` also
 * expands asterisks.
 */
function asFixedTimes(cronExpression: string, expandWildcards: boolean): string {
  const fields = cronExpression.split(" ");
  const hourIndex = hourFieldIndex(fields);
  // Nest writes `EVERY_HOUR` this way, and fires it in both hours when the clocks go back.
  if (fields[hourIndex] === "0-23/1") fields[hourIndex] = "*";
  const expandField = (field: string, i: number) =>
    expandSteps(expandWildcards ? field.replaceAll("*", i === hourIndex ? "0-23" : "0-59") : field);
  return fields.map((field, i) => (i > hourIndex ? field : expandField(field, i))).join(" ");
}

const STEP_RANGE_PATTERN = /(\d+)-(\d+)\/(\d+)/g;

/**
 * Expands `0-59/15` to `0,15,30,45`. During clock changes, cron(8) treats both forms as fixed times. Croner does so
 * only for the list, and treats the step form as an interval.
 */
function expandSteps(field: string): string {
  return field.replace(STEP_RANGE_PATTERN, (match, startText: string, endText: string, stepText: string) => {
    const [firstValue, lastValue, step] = [Number(startText), Number(endText), Number(stepText)];
    if (step === 0 || lastValue < firstValue || lastValue > 59) return match;
    return Array.from(
      { length: Math.floor((lastValue - firstValue) / step) + 1 },
      (_, i) => firstValue + i * step,
    ).join(",");
  });
}
