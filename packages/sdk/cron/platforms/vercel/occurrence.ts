import { invalid } from "../../../core/errors.ts";
import { HOUR_MS, MINUTE_MS } from "../../../runs/check.ts";
import type { CronRunOptions } from "../../job/options.ts";
import { parseStored, timesBetween } from "../../schedule/schedule.ts";

/** The argument of `handleSchedule` in `@vercel/schedules`, and the content of a schedule's queue message. */
export interface VercelRun {
  readonly name: string;
  readonly namespace?: string;
  readonly executionId: string;
  readonly scheduledAt: Date | string;
}

type Known = Pick<
  CronRunOptions,
  "occurrence" | "schedule" | "firedBy" | "timeZone" | "skewMs" | "missedAfterMs" | "metadata"
> & {
  readonly job?: string;
};

/** Vercel Schedules start up to 15 minutes late. */
const SCHEDULES_DELAY_MS = 16 * MINUTE_MS;
/** On the free plan, which allows one run a day, the older cron jobs start at any time within their hour. */
const DAILY_DELAY_MS = HOUR_MS + MINUTE_MS;
const AT_MOST_DAILY = /^(\d+) +\d+ /;

/**
 * Identifies the run of a Vercel schedule by its name and scheduled time, which does not include the start delay. The
 * history shows the execution's id. Older cron jobs send only the expression that fired, so also pass `job`. A manual
 * request sends neither, so for such requests also pass `schedule` or `occurrence`. Schedules that fire together need separate
 * jobs, or `vercelCron`.
 *
 * The job's name includes the schedule's namespace, as in `tenant-a/digest`. Keep it, or only one tenant's run is served.
 *
 * @param run - The request, or the argument of `handleSchedule`.
 * @throws HoldfastError `invalid-argument` for a schedule without a name or a time.
 * @example
 * ```ts
 * export const POST = handleSchedule(async (run) => {
 *   requireDone(await cron.run(fromVercel(run), work));
 * });
 * ```
 */
export function fromVercel(run: VercelRun): Known & { readonly job: string };
export function fromVercel(run: { readonly headers: Headers } | VercelRun): Known;
export function fromVercel(run: { readonly headers: Headers } | VercelRun): Known {
  if (!("headers" in run)) return fromSchedule(run);
  const { headers } = run;
  const firedBy = headers.get("x-vercel-cron-schedule");
  const scheduled = readSchedule(headers);
  if (scheduled) return { ...fromSchedule(scheduled), ...(firedBy && { firedBy }) };
  return firedBy ? fromCronJob(firedBy) : {};
}

/** How late Vercel may start a job with this expression, whichever of its schedulers fires it. */
export function findLongestDelayMs(expression = ""): number {
  return AT_MOST_DAILY.test(expression) ? DAILY_DELAY_MS : SCHEDULES_DELAY_MS;
}

/** The name of the schedule that a request names, with its namespace. */
export function readScheduleName(headers: Headers): string | undefined {
  const name = headers.get("x-vercel-schedule-name");
  return name ? qualify(name, headers.get("x-vercel-schedule-namespace") || undefined) : undefined;
}

function qualify(name: string, namespace = "default"): string {
  return namespace === "default" ? name : `${namespace}/${name}`;
}

function readSchedule(headers: Headers): VercelRun | undefined {
  const header = (what: string) => headers.get(`x-vercel-schedule-${what}`);
  const [name, scheduledAt, namespace] = [header("name"), header("scheduled-at"), header("namespace")];
  if (!name || !scheduledAt) return undefined;
  return { name, scheduledAt, executionId: headers.get("ce-id") ?? "", ...(namespace && { namespace }) };
}

function fromSchedule({ name, namespace, executionId, scheduledAt }: VercelRun): Known {
  const occurrence = new Date(scheduledAt);
  if (!name || Number.isNaN(occurrence.getTime()))
    throw invalid(
      "fromVercel needs the request, or the name and the scheduled time of a run of Vercel Schedules.",
    );
  const job = qualify(name, namespace);
  return { job, occurrence, missedAfterMs: SCHEDULES_DELAY_MS, metadata: { execution: executionId } };
}

function fromCronJob(firedBy: string): Known {
  // The older cron jobs always run in UTC.
  const known = { schedule: firedBy, firedBy, timeZone: "UTC" };
  const [, minute] = AT_MOST_DAILY.exec(firedBy) ?? [];
  // A start within the hour may come before the scheduled minute.
  if (minute !== undefined)
    return { ...known, missedAfterMs: DAILY_DELAY_MS, skewMs: (Number(minute) + 1) * MINUTE_MS };
  // Jobs that run more often start at any second of their minute. If the next minute may be due too, allow no clock skew: a start in
  // the last seconds of a minute is more likely a late start than a punctual one on a clock that is behind.
  return { ...known, missedAfterMs: 2 * MINUTE_MS, ...(hasAdjacentMinutes(firedBy) && { skewMs: 0 }) };
}

function hasAdjacentMinutes(expression: string): boolean {
  const [minutes] = expression.split(" ");
  const hourly = parseStored({ schedule: `${minutes} * * * *`, timeZone: null });
  // `cron.run` refuses an invalid expression.
  if (!hourly) return false;
  const times = timesBetween(hourly, 0, HOUR_MS + MINUTE_MS, Number.POSITIVE_INFINITY);
  return times.some((time) => times.includes(time + MINUTE_MS));
}
