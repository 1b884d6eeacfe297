import type { PeriodCheck, TaskRunResult } from "../../runs/attempt/task-plan.ts";
import type { JobHistory } from "../../runs/commands/task-commands.ts";
import { isExtraRun } from "../schedule/occurrence.ts";
import { parseStoredSchedule } from "../schedule/parse-schedule.ts";
import { hasStarted } from "../status/lateness-rules.ts";
import { assignPeriods, type PastRun } from "../status/period-runs.ts";
import type { ParsedRunOptions } from "./parse-run-options.ts";
import {
  type PeriodDelivery,
  readHistoryBeforeStart,
  type StartHooks,
  StartWithdrawn,
  withdrawIfSucceeded,
} from "./period-delivery.ts";
import { omittedOncePerError } from "./period-refusals.ts";
import { reportMissedRuns } from "./report-missed-runs.ts";
import { findDueTime, resolvePeriod } from "./resolve-period.ts";

/**
 * Delivers the call's own occurrence, unless that would give a job with `oncePer` a second run in a period. The reply to
 * the start says whether the job has the option, so other jobs pay nothing for this check.
 */
export async function runWithoutOncePer<T>(
  delivery: PeriodDelivery<T>,
  run: ParsedRunOptions,
): Promise<TaskRunResult<T>> {
  let history: JobHistory | undefined;
  const hooks: StartHooks = {
    async confirmStart(periodCheck) {
      if (!periodCheck || isExtraRun(run.task.occurrence)) return;
      history = await readHistoryBeforeStart(delivery, run.task);
      const ownRun = checkStart(history, run, periodCheck);
      withdrawIfSucceeded(ownRun?.latest, run, periodCheck, history.now);
    },
    onFirstAttempt: (attempt, previousAt) =>
      reportMissedRuns(delivery.context, run, attempt, previousAt, history),
  };
  try {
    return await delivery.execute(run, hooks);
  } catch (error) {
    if (error instanceof StartWithdrawn && error.result) return error.result;
    throw error;
  }
}

/**
 * Allows a recorded occurrence, or the due time that a call with `oncePer` would start.
 *
 * @returns The occurrence's earlier run, if that's in the history.
 * @throws HoldfastError `refused` for any other occurrence, or `invalid-argument` for a date.
 */
function checkStart(
  history: JobHistory,
  run: ParsedRunOptions,
  { hasEnded }: PeriodCheck,
): PastRun | undefined {
  const [{ oncePer, now }, schedule] = [history, parseStoredSchedule(history)];
  if (!oncePer || !schedule) return undefined;
  const { job, occurrence } = run.task;
  const periods = assignPeriods(history, oncePer, schedule);
  const ownRun = periods.pastRuns.find((each) => each.occurrence === occurrence);
  if (ownRun) return ownRun;
  // Its run may have left the history. One that's listed but isn't a past run is a refused start.
  const isListed = history.runs.some((each) => each.occurrence === occurrence && hasStarted(each));
  if (hasEnded && !isListed) return undefined;

  const { dueAt, recovery } = findDueTime(run, schedule, { job, timeZone: schedule.timeZone }, now);
  // Overruling an unclear run takes the job's own options, because some callers always pass `force`.
  const force = run.force && !periods.runsIn(periods.periodAt(dueAt)).isUnclear;
  const resolved = resolvePeriod(periods, {
    job,
    occurrence,
    dueAt,
    force,
    isExplicit: true,
    ...(force && recovery && { recovery }),
  });
  if (resolved.occurrence.id === occurrence) return undefined;
  throw omittedOncePerError({ job, oncePer, date: resolved.date }, occurrence, resolved.occurrence.id);
}
