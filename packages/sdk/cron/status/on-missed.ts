import type { RunOptions } from "../../core/index.ts";
import { TASK_LIMITS } from "../../runs/check.ts";
import type { JobHistory, RunRecord } from "../../runs/commands/task-commands.ts";
import type { Context } from "../../runs/context.ts";
import type { JobTask } from "../schedule/occurrence.ts";
import { LISTED_AS_MISSED_MS } from "../schedule/retention.ts";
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
// start that was withdrawn has no line there, and one that could not be withdrawn looks like a crash. So a time may
// be reported again after a real crash, which is better than not at all.

/** A Worker goes on for 30 seconds after its answer, and `onMissed` needs some of them. */
const PATIENCE_MS = 20_000;
/** For all requests of a report together, since a Worker may send only 50. */
const MAX_FAILED_TRIES = 8;

/** The report of a run with a time. `previousAt`: the latest time before it whose start the store has recorded. */
export async function missedBetween(
  context: Context,
  job: string,
  schedule: Schedule,
  [previousAt, currentAt]: readonly [number, number],
): Promise<readonly Missed[]> {
  const times = timesBetween(schedule, previousAt - 1, currentAt - 1, MAX_REPORTED + 1);
  const patience = createPatience();
  const records = await readRecords(context, job, times, patience);
  // Usually there is only the previous time, and its record shows a success. The history is not needed then.
  if (withoutSuccess(records, new Map()).length === 0) return [];

  const history = await readWholeHistory(context, job, patience);
  const { runs, scheduledSince } = history;
  const previous = records.get(previousAt);
  const earlier = runs.filter(hasStarted).filter(({ scheduledAt, startedAt }) => {
    if (scheduledAt === null || scheduledAt >= previousAt) return scheduledAt === previousAt;
    const hadThisSchedule = Math.max(scheduledAt, startedAt) >= (scheduledSince ?? 0);
    // A run that starts after that of a later time reports nothing.
    return hadThisSchedule && startedAt <= (previous?.startedAt ?? previousAt);
  });
  // If nothing is left of the previous time, it is too old to tell, and is not reported.
  const from = reportFrom(history, schedule, earlier, previous ? previousAt : previousAt + 1);
  const candidates = timesToReport(schedule, earlier, { from, previousAt, currentAt });
  return missedIn(context, job, schedule, runs, candidates, patience);
}

/** The report of a run with an id. The store knows no scheduled time for it, so the history shows the pause. */
export async function missedBeforeId(
  context: Context,
  { job, occurrence }: JobTask,
  attempt: number,
  schedule: Schedule,
): Promise<readonly Missed[]> {
  const patience = createPatience();
  const history = await readWholeHistory(context, job, patience);
  const { runs, scheduledSince } = history;
  const started = runs.filter(hasStarted);
  const index = started.findIndex((run) => run.occurrence === occurrence && run.attempt === attempt);
  const [current, previous] = [started[index], started[index + 1]];
  // After a run with a time, this one was started by hand. The next run with a time reports the pause.
  if (!current || (previous && previous.scheduledAt !== null)) return [];
  const since = scheduledSince ?? 0;
  const earlier = started.slice(index + 1).filter((run) => run.scheduledAt === null && runTime(run) >= since);
  const currentAt = timeOf(current, schedule);
  const from = reportFrom(history, schedule, earlier, currentAt);
  const previousAt = previous ? timeOf(previous, schedule) : currentAt;
  const candidates = timesToReport(schedule, earlier, { from, previousAt, currentAt });
  return missedIn(context, job, schedule, runs, candidates, patience);
}

/**
 * The scheduled times to check, most important first, because a report has a size limit. The times since the previous run
 * have never been reported. Older ones may have been, by a run that then crashed.
 */
function timesToReport(
  schedule: Schedule,
  earlier: readonly RunRecord[],
  { from, previousAt, currentAt }: Record<"from" | "previousAt" | "currentAt", number>,
): number[] {
  // One more than a report holds, since the first time may have succeeded.
  const max = MAX_REPORTED + 1;
  const since = (at: number) => timesBetween(schedule, Math.max(at, from) - 1, currentAt - 1, max);
  const started = earlier.map((run) => timeOf(run, schedule)).filter((at) => at > from && at < currentAt);
  return [...new Set([...since(previousAt), ...started, ...since(from)])].slice(0, max);
}

async function missedIn(
  context: Context,
  job: string,
  schedule: Schedule,
  runs: readonly RunRecord[],
  times: readonly number[],
  patience: RunOptions,
): Promise<readonly Missed[]> {
  const records = await readRecords(context, job, times, patience);
  return withoutSuccess(records, groupByTime(runs, schedule))
    .slice(0, MAX_REPORTED)
    .sort((one, other) => +one.scheduledAt - +other.scheduledAt);
}

/** The next run takes this report as made, so its requests must outlast an outage. */
function createPatience(): RunOptions {
  let failedTries = 0;
  return {
    patienceMs: PATIENCE_MS,
    spread: { tries: MAX_FAILED_TRIES, overMs: PATIENCE_MS },
    retryWhile: () => ++failedTries < MAX_FAILED_TRIES,
  };
}

/** A report begins at the latest of the earlier runs that has not crashed, or else at the oldest known start. */
function reportFrom(
  history: JobHistory,
  schedule: Schedule,
  earlier: readonly RunRecord[],
  knownAt: number,
): number {
  const timesOf = (runs: readonly RunRecord[]) => runs.map((run) => timeOf(run, schedule));
  const reported = timesOf(earlier.filter((run) => !hasCrashed(run)));
  if (reported.length > 0) return Math.max(...reported);
  return Math.min(knownAt, ...timesOf(earlier), firstTime(history, schedule) ?? knownAt);
}

/** The time of the first start with this schedule, also if it was withdrawn, unless runs since then may be forgotten. */
function firstTime({ runs, now, scheduledSince }: JobHistory, schedule: Schedule): number | undefined {
  if (!scheduledSince || now - scheduledSince >= LISTED_AS_MISSED_MS || runs.length >= TASK_LIMITS.runs.max)
    return undefined;
  // A first start that came early, as from a machine with a wrong date, counts for its own time.
  if (runs.some((run) => run.startedAt <= scheduledSince && runTime(run) > scheduledSince)) return undefined;
  return schedule.atOrBefore(runTime({ scheduledAt: null, startedAt: scheduledSince }));
}

/** A run that was given up by its own client has an error. */
function hasCrashed({ state, error }: RunRecord): boolean {
  return state === "abandoned" && !error;
}

function timeOf(run: RunRecord, schedule: Schedule): number {
  return run.scheduledAt ?? schedule.atOrBefore(runTime(run)) ?? 0;
}
