import { invalid } from "../../../core/errors.ts";
import { processEnv, readVariable } from "../../../core/platform-and-env.ts";
import { HOUR_MS, MINUTE_MS } from "../../../runs/limits-and-validation.ts";
import type { CronRunOptions } from "../../job/run-options.ts";
import { RUN_SOURCE } from "../../job/run-source.ts";
import { parseStoredSchedule, timesBetween } from "../../schedule/parse-schedule.ts";
import { describeSource } from "./describe-source.ts";

/** The `handleSchedule` argument in `@vercel/schedules`, and the payload of a schedule's queue message. */
export interface VercelRun {
  readonly name: string;
  readonly namespace?: string;
  readonly executionId: string;
  readonly scheduledAt: Date | string;
}

type VercelOccurrence = Pick<
  CronRunOptions,
  "occurrence" | "schedule" | "firedBy" | "timeZone" | "skewMs" | "missedAfterMs" | "metadata"
> & {
  readonly job?: string;
};

/** Vercel Schedules start up to 15 minutes late. */
const MAX_SCHEDULE_DELAY_MS = 16 * MINUTE_MS;
/**
 * Vercel's older cron jobs start at any time within the scheduled hour on the free plan, which allows one run a day.
 */
const MAX_DAILY_DELAY_MS = HOUR_MS + MINUTE_MS;
const AT_MOST_DAILY_PATTERN = /^(\d+) +\d+ /;

/**
 * Identifies a Vercel schedule's run by its name and scheduled time, excluding the start delay. The execution ID
 * appears in the history. For older cron jobs, which send only the expression that fired, also pass `job`. Manual
 * requests lack even that, so also pass `schedule` or `occurrence`. Schedules that fire together need separate jobs, or
 * `vercelCron`.
 *
 * The job name includes the schedule's namespace, as in `tenant-a/digest`. Keep the namespace, or only one tenant's job
 * will run.
 *
 * `cron.run` fails with `kind-mismatch` instead of skipping a run that another Vercel environment has claimed. It does
 * the same for another project, unless you set a namespace.
 *
 * @param run - The request, or the `handleSchedule` argument.
 * @throws HoldfastError `invalid-argument` if the schedule's name or time is missing.
 * @example
 * ```ts
 * export const POST = handleSchedule(async (run) => {
 *   requireDone(await cron.run(fromVercel(run), work));
 * });
 * ```
 */
export function fromVercel(run: VercelRun): VercelOccurrence & { readonly job: string };
export function fromVercel(run: { readonly headers: Headers } | VercelRun): VercelOccurrence;
export function fromVercel(run: { readonly headers: Headers } | VercelRun): VercelOccurrence {
  const source = describeSource((name) => readVariable(processEnv(), name));
  const options = "headers" in run ? optionsFromHeaders(run.headers) : optionsFromScheduledRun(run);
  return { ...options, ...(source && { [RUN_SOURCE]: source }) };
}

function optionsFromHeaders(headers: Headers): VercelOccurrence {
  const firedBy = headers.get("x-vercel-cron-schedule");
  const scheduledRun = readScheduledRun(headers);
  if (scheduledRun) return { ...optionsFromScheduledRun(scheduledRun), ...(firedBy && { firedBy }) };
  if (!firedBy) return {};
  // Older cron jobs always run in UTC, but a named schedule can have its own time zone.
  return { ...optionsFromCronJob(firedBy), ...(!readScheduleName(headers) && { timeZone: "UTC" }) };
}

/** How late any of Vercel's schedulers may start a job with this expression. */
export function findLongestDelayMs(expression = ""): number {
  return AT_MOST_DAILY_PATTERN.test(expression) ? MAX_DAILY_DELAY_MS : MAX_SCHEDULE_DELAY_MS;
}

export function readScheduleName(headers: Headers): string | undefined {
  const name = headers.get("x-vercel-schedule-name");
  return name
    ? withNamespacePrefix(name, headers.get("x-vercel-schedule-namespace") || undefined)
    : undefined;
}

function withNamespacePrefix(name: string, namespace = "default"): string {
  return namespace === "default" ? name : `${namespace}/${name}`;
}

function readScheduledRun(headers: Headers): VercelRun | undefined {
  const getScheduleHeader = (suffix: string) => headers.get(`x-vercel-schedule-${suffix}`);
  const [name, scheduledAt, namespace] = [
    getScheduleHeader("name"),
    getScheduleHeader("scheduled-at"),
    getScheduleHeader("namespace"),
  ];
  if (!name || !scheduledAt) return undefined;
  return { name, scheduledAt, executionId: headers.get("ce-id") ?? "", ...(namespace && { namespace }) };
}

function optionsFromScheduledRun({ name, namespace, executionId, scheduledAt }: VercelRun): VercelOccurrence {
  const occurrence = new Date(scheduledAt);
  if (!name || Number.isNaN(occurrence.getTime()))
    throw invalid("fromVercel needs the request, or the name and scheduled time of a Vercel Schedules run.");
  const job = withNamespacePrefix(name, namespace);
  return { job, occurrence, missedAfterMs: MAX_SCHEDULE_DELAY_MS, metadata: { execution: executionId } };
}

function optionsFromCronJob(firedBy: string): VercelOccurrence {
  const baseOptions = { schedule: firedBy, firedBy };
  const [, minute] = AT_MOST_DAILY_PATTERN.exec(firedBy) ?? [];
  // A daily job may start at any time in its scheduled hour, so `skewMs` allows a start before the scheduled minute.
  if (minute !== undefined)
    return { ...baseOptions, missedAfterMs: MAX_DAILY_DELAY_MS, skewMs: (Number(minute) + 1) * MINUTE_MS };
  // More frequent jobs start at any second of their scheduled minute. If the job may be due in two consecutive minutes,
  // set `skewMs` to 0. A start near the end of a minute probably belongs to that minute. It's less likely to be the
  // next minute's run, arriving at a machine whose clock is slow.
  return { ...baseOptions, missedAfterMs: 2 * MINUTE_MS, ...(hasAdjacentMinutes(firedBy) && { skewMs: 0 }) };
}

function hasAdjacentMinutes(expression: string): boolean {
  const [minuteField] = expression.split(" ");
  const hourlySchedule = parseStoredSchedule({ schedule: `${minuteField} * * * *`, timeZone: null });
  // `cron.run` rejects invalid expressions.
  if (!hourlySchedule) return false;
  const scheduledTimes = timesBetween(hourlySchedule, 0, HOUR_MS + MINUTE_MS, Number.POSITIVE_INFINITY);
  return scheduledTimes.some((time) => scheduledTimes.includes(time + MINUTE_MS));
}
