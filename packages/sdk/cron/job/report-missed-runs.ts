import type { RunsClientContext } from "../../runs/client-context.ts";
import type { JobHistory } from "../../runs/commands/task-commands.ts";
import type { Schedule } from "../schedule/parse-schedule.ts";
import { alignWithPeriods } from "../status/align-with-periods.ts";
import { findMissedBetween, findMissedForIdRun } from "../status/build-missed-runs-report.ts";
import { hasStarted } from "../status/lateness-rules.ts";
import type { Missed } from "../status/missed-runs.ts";
import type { ParsedRunOptions } from "./parse-run-options.ts";

/**
 * Calls `onMissed` in the background.
 *
 * @param storedPreviousAt - The latest scheduled time that started before this one, according to the store.
 * @param history - The history before this start, if the job has `oncePer`.
 */
export function reportMissedRuns(
  context: RunsClientContext,
  { task, dueSchedule: schedule, onMissed, occurrence: { scheduledAt } }: ParsedRunOptions,
  attemptNumber: number,
  storedPreviousAt: number | null,
  history: JobHistory | undefined,
): void {
  if (!schedule || !onMissed) return;
  const report = (missedRuns: Promise<readonly Missed[]>): void =>
    context.background(missedRuns.then((missed) => missed.length > 0 && onMissed(missed)));
  if (scheduledAt === undefined) {
    report(findMissedForIdRun(context, task, attemptNumber, schedule));
    return;
  }
  const previousAt = (history && findLatestDueTime(history, schedule, task.occurrence)) ?? storedPreviousAt;
  if (previousAt !== null && previousAt < scheduledAt)
    report(findMissedBetween(context, task.job, schedule, [previousAt, scheduledAt]));
}

/** The store's previous time won't do for periods. It's unset after a schedule change, and may be a refused call's. */
function findLatestDueTime(history: JobHistory, schedule: Schedule, occurrence: string): number | undefined {
  const dueTimes = alignWithPeriods(history, schedule).runs.flatMap((run) =>
    hasStarted(run) && run.occurrence !== occurrence ? (run.scheduledAt ?? []) : [],
  );
  return dueTimes.length > 0 ? Math.max(...dueTimes) : undefined;
}
