import type { JobHistory, RunRecord } from "../../runs/commands/task-commands.ts";
import type { Schedule } from "../schedule/parse-schedule.ts";
import { hasStarted } from "./lateness-rules.ts";
import { assignPeriods, type JobPeriods, type PastRun } from "./period-runs.ts";

/**
 * Returns the history as status and missed runs should see it. If the job has `oncePer`, each entry's `scheduledAt`
 * becomes the time that `schedule` is due in its period. A run that's no period's, such as an extra run, has none, and
 * is listed only until such a run succeeds.
 */
export function alignWithPeriods<T extends JobHistory>(history: T, schedule: Schedule | undefined): T {
  if (!history.oncePer || !schedule) return history;
  const periods = assignPeriods(history, history.oncePer, schedule);
  const dueTimes = new Map(periods.pastRuns.map((run) => [run.occurrence, findDueTimes(periods, run)]));
  let hasLaterSuccess = false;
  const runs = history.runs.flatMap((run): RunRecord | RunRecord[] => {
    const times = dueTimes.get(run.occurrence) ?? [];
    if (times.length > 0) return times.map((scheduledAt) => ({ ...run, scheduledAt }));
    // A due time's skip is evidence even if its run never started, or has left the history.
    if (!hasStarted(run)) return run.scheduledAt === schedule.atOrBefore(run.scheduledAt ?? 0) ? run : [];
    hasLaterSuccess ||= run.state === "succeeded";
    return hasLaterSuccess ? [] : { ...run, scheduledAt: null };
  });
  // Without `succeededUntil`, the status would rely on `lastSucceededAt`, which may be an extra run's.
  return { ...history, runs, succeededUntil: history.succeededUntil ?? 0 };
}

/** An unclear run counts for both of its periods, because reporting either as missed would invite a second run. */
function findDueTimes({ dueTimeIn, runsIn }: JobPeriods, run: PastRun): number[] {
  return [run.period, run.otherPeriod].flatMap((period) =>
    period !== undefined && runsIn(period).runs.includes(run) ? (dueTimeIn(period, run.time) ?? []) : [],
  );
}
