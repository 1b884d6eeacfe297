import { invalid } from "../../core/errors.ts";
import {
  ambiguousDaysError,
  type CronExpression,
  DIALECTS,
  hasNumericWeekdays,
  readExpression,
  runtimeDialect,
  type ScheduleDialect,
  toCronerExpression,
} from "./parse-expression.ts";
import { createScheduledTimes, type ScheduledTimes } from "./scheduled-times.ts";
import { checkZone } from "./time-zone.ts";

/** When a job is due: a cron expression in a time zone. */
export interface Schedule extends ScheduledTimes {
  /** The stored form of the expression, which can be parsed without a dialect. */
  readonly text: string;
  readonly timeZone: string;
  /** Whether the expression determines its zone, through a prefix or a UTC-only dialect. */
  readonly hasOwnZone: boolean;
}

export interface ScheduleOptions {
  /** Default: the expression's `CRON_TZ=` prefix, or UTC. */
  readonly timeZone?: string | undefined;
  readonly dialect?: ScheduleDialect | undefined;
  /**
   * Whether the caller identifies the run by a time or an ID, or `undefined` if the run is derived from the expression.
   * A time implies that the runtime's built-in scheduler fired it, and an ID implies that an outside service did.
   */
  readonly identifiedBy?: "time" | "id" | undefined;
}

/** Cached because each delivery parses its schedule several times and croner is slow. Schedules are stateless. */
const scheduleCache = /* @__PURE__ */ new Map<string, Schedule>();
/** Limits the cache, because the lock service parses every job's schedule. */
const MAX_CACHED_SCHEDULES = 100;

/**
 * Parses a cron expression in its dialect, or an alias such as `@daily`.
 *
 * Clock changes follow cron(8). Fixed times run once, and times that the clocks skip run right after the gap. With `*`
 * in the hour, minute, or second field, runs follow the wall clock, so they repeat in a repeated hour. `0-23/1` in the
 * hour field counts as `*`. EventBridge omits skipped times and never repeats a run.
 *
 * @throws HoldfastError `invalid-argument`, naming the invalid or ambiguous field.
 */
export function parseSchedule(schedule: string, options: ScheduleOptions = {}): Schedule {
  const expression = resolveExpression(schedule, options);
  const timeZone = chooseZone(expression, options.timeZone);
  const cacheKey = JSON.stringify([expression, timeZone]);
  const parsedSchedule = scheduleCache.get(cacheKey) ?? createSchedule(expression, timeZone);
  if (!scheduleCache.has(cacheKey) && scheduleCache.size >= MAX_CACHED_SCHEDULES) scheduleCache.clear();
  scheduleCache.set(cacheKey, parsedSchedule);
  return parsedSchedule;
}

function createSchedule(expression: CronExpression, timeZone: string): Schedule {
  const { text, times } = compileExpression(expression, timeZone);
  // An expression can be valid but never match, such as February 30.
  if (times.after(0) === undefined)
    throw invalid("schedule never runs: its date doesn't exist. Check the day-of-month and month fields.");
  const hasOwnZone = expression.timeZone !== undefined || DIALECTS[expression.dialect].utcOnly;
  return { text, timeZone, hasOwnZone, ...times };
}

/** Returns `undefined` on failure, because a newer version may have written the schedule. */
export function parseStoredSchedule(storedSchedule: {
  readonly schedule: string | null;
  readonly timeZone: string | null;
}): Schedule | undefined {
  if (storedSchedule.schedule === null) return undefined;
  try {
    return parseSchedule(storedSchedule.schedule, { timeZone: storedSchedule.timeZone ?? "UTC" });
  } catch {
    return undefined;
  }
}

/**
 * Reads the expression, using `identifiedBy` to choose a dialect if its numeric weekdays are ambiguous. That happens on
 * Cloudflare and Deno, whose built-in schedulers read weekday 1 as Sunday, while most other schedulers read it as
 * Monday.
 */
function resolveExpression(
  schedule: string,
  { dialect, timeZone, identifiedBy }: ScheduleOptions,
): CronExpression {
  const expression = readExpression(schedule, dialect);
  const weekdayField = expression.fields[4] ?? "";
  const isStandardCron = expression.dialect === "cron" && expression.fields.length === 5;
  if (dialect !== undefined || !isStandardCron || timeZone !== undefined || expression.timeZone !== undefined)
    return expression;
  const builtInDialect = hasNumericWeekdays(weekdayField) ? runtimeDialect() : undefined;
  if (!builtInDialect) return expression;
  if (!identifiedBy) throw ambiguousDaysError(weekdayField);
  return identifiedBy === "time" ? readExpression(schedule, builtInDialect) : expression;
}

function chooseZone(
  { dialect, timeZone: prefixZone }: CronExpression,
  optionZone: string | undefined,
): string {
  const zone = checkZone(optionZone ?? prefixZone ?? "UTC");
  if (optionZone !== undefined && prefixZone !== undefined && checkZone(prefixZone) !== zone)
    throw invalid(`schedule has the time zone ${prefixZone}, but timeZone is ${zone}: set only one of them.`);
  if (DIALECTS[dialect].utcOnly && !/^(etc\/)?(utc|gmt|uct|zulu)$/i.test(zone))
    throw invalid(`timeZone must be UTC with the ${dialect} dialect.`);
  return zone;
}

function compileExpression(
  expression: CronExpression,
  timeZone: string,
): { text: string; times: ScheduledTimes } {
  const { dialect, fields, names } = expression;
  const isAlias = names.length === 0;
  const compile = (fieldValues: readonly string[]) => {
    const text = isAlias ? fieldValues.join(" ") : toCronerExpression(DIALECTS[dialect], names, fieldValues);
    return { text, times: createScheduledTimes(text, timeZone, dialect === "aws" ? "aws" : "cron") };
  };
  try {
    const { text, times } = compile(fields);
    return { text: toStoredExpression(dialect, fields, text), times };
  } catch {
    if (isAlias)
      throw invalid(
        `schedule ${JSON.stringify(fields.join(" "))} isn't a known alias like @hourly, @daily, or @weekly.`,
      );
    throw invalid(`schedule is invalid: ${describeInvalidField(expression, compile)}.`);
  }
}

/**
 * Returns the stored form, which can be parsed without a dialect. `cron(…)` marks AWS expressions, which have a year
 * and their own rules for clock changes.
 */
function toStoredExpression(
  dialect: ScheduleDialect,
  fields: readonly string[],
  cronerExpression: string,
): string {
  // Seven fields with a second of 0 also use the AWS form: `0 30 9 * * * 2030` becomes `cron(30 9 * * * 2030)`.
  return dialect === "aws"
    ? `cron(${fields.join(" ")})`
    : cronerExpression.replace(/^0 ((?:\S+ ){5}\S+)$/, "cron($1)");
}

/** Finds the invalid field by testing each one alone. The parser's own error refers to translated values. */
function describeInvalidField(
  { fields, names }: CronExpression,
  compile: (fields: readonly string[]) => unknown,
): string {
  for (const [i, field] of fields.entries()) {
    try {
      compile(fields.map((_, j) => (j === i ? field : "*")));
    } catch {
      return `its ${names[i] ?? "year"} field, ${JSON.stringify(field)}, is malformed or out of range`;
    }
  }
  return "its fields contradict each other";
}

/** Returns up to `maxCount` scheduled times after `exclusiveStartTime`, through `inclusiveEndTime`. */
export function timesBetween(
  schedule: Schedule,
  exclusiveStartTime: number,
  inclusiveEndTime: number,
  maxCount: number,
): number[] {
  const scheduledTimes: number[] = [];
  for (
    let scheduledTime = schedule.after(exclusiveStartTime);
    scheduledTime !== undefined && scheduledTime <= inclusiveEndTime;
    scheduledTime = schedule.after(scheduledTime)
  ) {
    if (scheduledTimes.length === maxCount) break;
    scheduledTimes.push(scheduledTime);
  }
  return scheduledTimes;
}
