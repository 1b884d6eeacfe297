import { HoldfastError, invalid } from "../../core/errors.ts";
import type { JobHistory } from "../../runs/commands/task-commands.ts";
import { MINUTE_MS, TASK_LIMITS } from "../../runs/limits-and-validation.ts";
import { deriveScheduledTime, matchScheduledTime } from "../schedule/derive-scheduled-time.ts";
import { occurrenceAt } from "../schedule/occurrence.ts";
import type { Schedule } from "../schedule/parse-schedule.ts";
import { localDate, type Period, periodOf } from "../schedule/periods.ts";
import { hasTimeZone, identifyByArrival } from "./identify-occurrence.ts";
import type { ParsedRunOptions } from "./parse-run-options.ts";
import { findPeriodRuns, isScheduled, listPastRuns, type ResolvedPeriod } from "./period-runs.ts";
import type { CronRunOptions } from "./run-options.ts";

// Decides which occurrence a delivery with `oncePer` belongs to. An occurrence is still named by its time, so code
// without the option, as in a rolling deployment, gets the same record and idempotency keys for that time.

const WITHOUT_ONCE_PER = ", and without oncePer";

/** @throws HoldfastError `refused` if the period's work may have been done under another occurrence. */
export function resolvePeriod(
  history: JobHistory,
  run: ParsedRunOptions,
  options: CronRunOptions,
  nowEpochMs: number,
): ResolvedPeriod {
  const [oncePer, schedule] = [options.oncePer as Period, run.dueSchedule as Schedule];
  const { dueAt, isRecovery } = findDueTime(run, schedule, options, nowEpochMs);
  const pastRuns = listPastRuns(history, oncePer, schedule.timeZone);
  // A retry of a recorded run keeps its period, even if the schedule has changed since.
  const ownRun = pastRuns.find(({ first }) => first.occurrence === run.occurrence.id);
  const date = ownRun?.date ?? localDate(dueAt, schedule.timeZone);
  const period = periodOf(oncePer, date);
  const periodRuns = findPeriodRuns(pastRuns, period);
  const refuse = (reason: string) =>
    new HoldfastError(
      "refused",
      `the job ${JSON.stringify(run.task.job)} didn't run for ${date}, because ${reason}`,
    );

  const occurrence = occurrenceAt(dueAt);
  const refuseToStart = (reason: string, change = "") =>
    refuse(
      `${reason}, so that ${oncePer}'s work may have been done another way. If it wasn't, call cron.run with ` +
        `occurrence: "${occurrence.id}"${change}. Keep the job's other options, including its schedule.`,
    );
  const unknownRun = periodRuns.find((each) => each !== ownRun && !isScheduled(each));
  if (unknownRun)
    throw refuseToStart(`it ran as ${JSON.stringify(unknownRun.first.occurrence)}`, WITHOUT_ONCE_PER);

  const joinedRun =
    (run.force && periodRuns.find((each) => each === ownRun)) ||
    periodRuns.find(({ latest }) => latest.state === "succeeded") ||
    periodRuns.find(
      (each) => periodRuns.length === 1 || (each === ownRun && options.occurrence !== undefined),
    );
  if (joinedRun) {
    const { occurrence: id, scheduledAt } = joinedRun.first;
    return {
      occurrence: { id, scheduledAt: ownRun ? (scheduledAt ?? undefined) : dueAt },
      date,
      joinedRun,
      isRecovery,
    };
  }
  if (periodRuns.length > 1)
    throw refuse(
      `that ${oncePer} has several unfinished runs, and each has its own steps. Check what they did, and pass one to ` +
        `cron.run as occurrence: ${periodRuns.map(({ first }) => first.occurrence).join(", ")}.`,
    );

  if (isRecovery && !run.force && pastRuns.length === 0)
    throw refuseToStart("it has no earlier run and this isn't its main trigger");
  const wasScheduled =
    history.schedule === schedule.text &&
    history.timeZone === schedule.timeZone &&
    dueAt >= (history.scheduledSince ?? 0);
  const forgottenUntil = history.runs[TASK_LIMITS.runs.max - 1]?.startedAt;
  const mayHaveRun =
    pastRuns.some((each) => each.period > period) ||
    (forgottenUntil !== undefined &&
      periodOf(oncePer, localDate(forgottenUntil, schedule.timeZone)) >= period);
  if (mayHaveRun && !wasScheduled) throw refuseToStart("it didn't have this schedule then", WITHOUT_ONCE_PER);
  return { occurrence, date, joinedRun: undefined, isRecovery };
}

/** Returns the latest due time at or before the delivery's own. A delivery with an ID has only its arrival. */
function findDueTime(
  { occurrence: { scheduledAt }, lateMs, origin }: ParsedRunOptions,
  schedule: Schedule,
  options: CronRunOptions,
  nowEpochMs: number,
): { readonly dueAt: number; readonly isRecovery: boolean } {
  if (scheduledAt === undefined) {
    const arrival = identifyByArrival(schedule, options, nowEpochMs, origin);
    return { dueAt: arrival.occurrence.scheduledAt as number, isRecovery: arrival.lateMs !== undefined };
  }
  // A whole minute is a trigger's own time. Any other may be from a clock that's slightly behind.
  const dueAt = deriveScheduledTime(
    schedule,
    scheduledAt,
    scheduledAt % MINUTE_MS === 0 ? 0 : options.skewMs,
  );
  const isDueTime = dueAt >= scheduledAt || matchScheduledTime(schedule, scheduledAt) !== undefined;
  // If the main trigger fires in a zone that's ahead of UTC, it would pass for a recovery of the previous period.
  if (!isDueTime && !hasTimeZone(options, schedule))
    throw invalid(
      `oncePer needs a time zone to tell which run ${occurrenceAt(scheduledAt).id} belongs to. Set timeZone to the ` +
        'zone that your scheduler uses, such as "UTC" or "Europe/Berlin".',
    );
  return { dueAt, isRecovery: !isDueTime || lateMs !== undefined };
}
