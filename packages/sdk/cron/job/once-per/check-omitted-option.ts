import type { PeriodCheck } from "../../../runs/attempt/task-plan.ts";
import type { JobHistory, RunRecord } from "../../../runs/commands/task-commands.ts";
import { parseStoredSchedule } from "../../schedule/parse-schedule.ts";
import { hasStarted } from "../../status/lateness-rules.ts";
import { assignPeriods, type PastRun, recordedDate } from "../../status/period-runs.ts";
import type { ParsedRunOptions } from "../parse-run-options.ts";
import { omittedOncePerError } from "./period-refusals.ts";
import { findDueTime, resolvePeriod } from "./resolve-period.ts";

/**
 * Checks the start of a call that omits its job's `oncePer`. Allows a recorded occurrence, or the due time that a call
 * with the option would start.
 *
 * @returns The occurrence's earlier run, if that's in the history.
 * @throws HoldfastError `refused` for any other occurrence, or `invalid-argument` for a date.
 */
export function checkOmittedOncePer(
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

/**
 * Leaves out a start that `checkOmittedOncePer` may be about to refuse, so that it doesn't pass for the period's run. If
 * that start stays, the caller's own start reports it as the previous run, which holds only for the latest one.
 */
export function withoutDoubtfulStart(history: JobHistory): readonly RunRecord[] {
  const latest = history.runs.find(hasStarted);
  if (!history.oncePer || latest?.state !== "running" || recordedDate(latest)) return history.runs;
  const { scheduledAt } = latest;
  const isDue = scheduledAt !== null && parseStoredSchedule(history)?.atOrBefore(scheduledAt) === scheduledAt;
  return isDue ? history.runs : history.runs.filter((run) => run !== latest);
}
