import type { RunOptions } from "../../core/index.ts";
import type { JobHistory, RunRecord } from "../../runs/commands/task-commands.ts";
import type { Context } from "../../runs/context.ts";
import { TASK_LIMITS } from "../../runs/validate.ts";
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

// Builds the `onMissed` report. Each run picks up where the previous run's report ended.
//
// The previous run may have made no report, because the store can record a start whose reply never reaches the client.
// The history reveals this case. If that start was withdrawn, it has no entry. Otherwise, it looks like a crash. Either
// way, the new report starts further back. So after a real crash, a time may be reported twice, which is better than
// not reporting it.

/** A Worker keeps running for 30 seconds after responding, and `onMissed` needs part of that time. */
const RETRY_WINDOW_MS = 20_000;
/** Shared by all of a report's requests, because a Worker can send only 50. */
const MAX_FAILED_TRIES = 8;

/** Builds the report for a run with a scheduled time. `previousAt` is the latest earlier time with a recorded start. */
export async function missedBetween(
  context: Context,
  job: string,
  schedule: Schedule,
  [previousAt, currentAt]: readonly [number, number],
): Promise<readonly Missed[]> {
  const times = timesBetween(schedule, previousAt - 1, currentAt - 1, MAX_REPORTED + 1);
  const patience = createRetryWindow();
  const records = await readRecords(context, job, times, patience);
  // Usually `times` holds only the previous run's time, and that run succeeded. Then there's no need to read the
  // history.
  if (withoutSuccess(records, new Map()).length === 0) return [];

  const history = await readWholeHistory(context, job, patience);
  const { runs, scheduledSince } = history;
  const previous = records.get(previousAt);
  const earlier = runs.filter(hasStarted).filter(({ scheduledAt, startedAt }) => {
    if (scheduledAt === null || scheduledAt >= previousAt) return scheduledAt === previousAt;
    const hadThisSchedule = Math.max(scheduledAt, startedAt) >= (scheduledSince ?? 0);
    // Ignore runs that started after the run for `previousAt`. They started out of order, so they made no report.
    return hadThisSchedule && startedAt <= (previous?.startedAt ?? previousAt);
  });
  // If the previous time has no record left, it's too old to judge and isn't reported.
  const from = reportFrom(history, schedule, earlier, previous ? previousAt : previousAt + 1);
  const candidates = timesToReport(schedule, earlier, { from, previousAt, currentAt });
  return missedIn(context, job, schedule, runs, candidates, patience);
}

/** Builds the report for a run with an ID. The store has no scheduled time for it, so gaps come from the history. */
export async function missedBeforeId(
  context: Context,
  { job, occurrence }: JobTask,
  attempt: number,
  schedule: Schedule,
): Promise<readonly Missed[]> {
  const patience = createRetryWindow();
  const history = await readWholeHistory(context, job, patience);
  const { runs, scheduledSince } = history;
  const started = runs.filter(hasStarted);
  const index = started.findIndex((run) => run.occurrence === occurrence && run.attempt === attempt);
  const [current, previous] = [started[index], started[index + 1]];
  // If the previous run had a scheduled time, this run is manual, so leave the report to the next scheduled run.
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
 * Returns the scheduled times to check in priority order, because report size is limited. Times since the previous run
 * have never been reported. Older ones may have been reported by a run that then crashed.
 */
function timesToReport(
  schedule: Schedule,
  earlier: readonly RunRecord[],
  { from, previousAt, currentAt }: Record<"from" | "previousAt" | "currentAt", number>,
): number[] {
  // One extra, because the first time may have succeeded.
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

/** The retries must outlast an outage, because the next run assumes that this report was made. */
function createRetryWindow(): RunOptions {
  let failedTries = 0;
  return {
    patienceMs: RETRY_WINDOW_MS,
    spread: { tries: MAX_FAILED_TRIES, overMs: RETRY_WINDOW_MS },
    retryWhile: () => ++failedTries < MAX_FAILED_TRIES,
  };
}

/**
 * Returns the time where the report starts: the time of the most recent run in `earlier` that didn't crash. If there's
 * no such run, returns the time of the oldest known start.
 */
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

/**
 * Returns the scheduled time of the first start under this schedule, even if that start was withdrawn. Returns
 * `undefined` if later runs may have been evicted from the history.
 */
function firstTime({ runs, now, scheduledSince }: JobHistory, schedule: Schedule): number | undefined {
  if (!scheduledSince || now - scheduledSince >= LISTED_AS_MISSED_MS || runs.length >= TASK_LIMITS.runs.max)
    return undefined;
  // The first run may have started before its scheduled time, such as on a machine with the wrong date. It's attributed
  // to that scheduled time, so don't derive an earlier one from when it started.
  if (runs.some((run) => run.startedAt <= scheduledSince && runTime(run) > scheduledSince)) return undefined;
  return schedule.atOrBefore(runTime({ scheduledAt: null, startedAt: scheduledSince }));
}

/** An `abandoned` run crashed if it has no error. A client that abandons its own run records an error. */
function hasCrashed({ state, error }: RunRecord): boolean {
  return state === "abandoned" && !error;
}

function timeOf(run: RunRecord, schedule: Schedule): number {
  return run.scheduledAt ?? schedule.atOrBefore(runTime(run)) ?? 0;
}
