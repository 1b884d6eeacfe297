import type { RunRecord } from "../../runs/commands/task-commands.ts";
import type { Context } from "../../runs/context.ts";
import type { JobTask } from "../schedule/occurrence.ts";
import { type Schedule, timesBetween } from "../schedule/schedule.ts";
import { hasStarted, runTime } from "./due.ts";
import {
  groupByTime,
  MAX_REPORTED,
  type Missed,
  readRecords,
  readWholeHistory,
  withoutSuccess,
} from "./missed.ts";

// What a run reports to `onMissed`: it continues where the run before it has stopped.
//
// The store also records starts whose reply never arrived, and those have reported nothing. The history shows them: a
// start that was withdrawn has no line there, and one that could not be withdrawn looks like a crash.

/** The times that a report may cover. */
interface Period {
  /** The runs that may have reported before this one. */
  readonly earlier: readonly RunRecord[];
  /** Where it begins if there are none. */
  readonly fallbackAt: number;
  readonly currentAt: number;
}

/** The report of a run with a time. `previousAt`: the latest time before it whose start the store has recorded. */
export async function missedBetween(
  context: Context,
  job: string,
  schedule: Schedule,
  [previousAt, currentAt]: readonly [number, number],
): Promise<readonly Missed[]> {
  const times = timesBetween(schedule, previousAt - 1, currentAt - 1, MAX_REPORTED + 1);
  const records = await readRecords(context, job, times);
  // Usually there is only the previous time, and its record shows a success. The history is not needed then.
  if (withoutSuccess(records, new Map()).length === 0) return [];

  const { runs, scheduledSince } = await readWholeHistory(context, job);
  const previous = records.get(previousAt);
  const earlier = runs.filter(hasStarted).filter(({ scheduledAt, startedAt }) => {
    if (scheduledAt === null || scheduledAt >= previousAt) return scheduledAt === previousAt;
    const hadThisSchedule = Math.max(scheduledAt, startedAt) >= (scheduledSince ?? 0);
    // A run that starts after that of a later time reports nothing.
    return hadThisSchedule && startedAt <= (previous?.startedAt ?? previousAt);
  });
  // If nothing is left of the previous time, it is too old to tell, and is not reported.
  const fallbackAt = previous ? previousAt : previousAt + 1;
  return missedIn(context, job, schedule, runs, { earlier, fallbackAt, currentAt });
}

/** The report of a run with an id. The store knows no scheduled time for it, so the history shows the pause. */
export async function missedBeforeId(
  context: Context,
  { job, occurrence }: JobTask,
  attempt: number,
  schedule: Schedule,
): Promise<readonly Missed[]> {
  const { runs, scheduledSince } = await readWholeHistory(context, job);
  const started = runs.filter(hasStarted);
  const index = started.findIndex((run) => run.occurrence === occurrence && run.attempt === attempt);
  const [current, previous] = [started[index], started[index + 1]];
  // After a run with a time, this one was started by hand. The next run with a time reports the pause.
  if (!current || previous?.scheduledAt !== null) return [];
  const since = scheduledSince ?? 0;
  const earlier = started.slice(index + 1).filter((run) => run.scheduledAt === null && runTime(run) >= since);
  const currentAt = timeOf(current, schedule);
  return missedIn(context, job, schedule, runs, { earlier, fallbackAt: since + 1, currentAt });
}

async function missedIn(
  context: Context,
  job: string,
  schedule: Schedule,
  runs: readonly RunRecord[],
  period: Period,
): Promise<readonly Missed[]> {
  const records = await readRecords(context, job, unreportedTimes(schedule, period));
  return withoutSuccess(records, groupByTime(runs, schedule)).slice(0, MAX_REPORTED);
}

/** Returns the times from the latest run that has not crashed, or else from the oldest one. */
function unreportedTimes(schedule: Schedule, { earlier, fallbackAt, currentAt }: Period): readonly number[] {
  const newestFirst = (runs: readonly RunRecord[]) =>
    runs.map((run) => timeOf(run, schedule)).sort((a, b) => b - a);
  const started = newestFirst(earlier);
  const [reportedAt] = newestFirst(earlier.filter((run) => !hasCrashed(run)));
  const from = reportedAt ?? started.at(-1) ?? fallbackAt;
  // Of several crashes in a row only the latest counts, or a job that always crashes would report more each time.
  const olderCrashes = new Set(started.filter((at) => at >= from && at !== reportedAt && at !== started[0]));
  const times = timesBetween(schedule, from - 1, currentAt - 1, MAX_REPORTED + 1 + olderCrashes.size);
  return times.filter((at) => !olderCrashes.has(at));
}

/** A run that was given up by its own client has an error. */
function hasCrashed({ state, error }: RunRecord): boolean {
  return state === "abandoned" && !error;
}

function timeOf(run: RunRecord, schedule: Schedule): number {
  return run.scheduledAt ?? schedule.atOrBefore(runTime(run)) ?? 0;
}
