import { checkKnown, checkMs } from "../../core/check.ts";
import { invalid } from "../../core/errors.ts";
import { checkJob, DAY_MS, TASK_LIMITS } from "../../runs/check.ts";
import type { JobHistory, RunRecord, TaskRecord } from "../../runs/commands/task-commands.ts";
import { inParts } from "../../runs/commands/task-reader.ts";
import type { Context } from "../../runs/context.ts";
import type { ScheduleDialect } from "../schedule/expression.ts";
import type { JobTask } from "../schedule/occurrence.ts";
import { parseSchedule, parseStored, type Schedule, timesBetween } from "../schedule/schedule.ts";
import { allowedDelayMs, hasStarted, runTime, showsSuccess } from "./due.ts";

/** A scheduled time without a success. */
export interface Missed {
  readonly occurrence: string;
  readonly scheduledAt: Date;
  /** `never`: no run started. */
  readonly state: "never" | "failed" | "abandoned";
}

/** The options of `cron.missed`. */
export interface MissedOptions {
  /** The cron expression whose times should each have had a successful run. */
  readonly schedule: string;
  /** Default UTC. */
  readonly timeZone?: string;
  /** Same as in `cron.run`. */
  readonly dialect?: ScheduleDialect;
  /**
   * Start of the period, at most 1,000 scheduled times ago. A success is listed as `never` once `keepForMs` is
   * over and it is no longer among the job's latest 200 runs.
   */
  readonly since: Date;
  /** How long after its scheduled time a run counts as missed. 0 to 86,400,000 ms; default: as in the status. */
  readonly graceMs?: number;
}

const MAX_TIMES = 1000;
/** The limit of the lock service. */
const MAX_TASKS_PER_REQUEST = 100;
/** The most times in a report of `onMissed`, and of `missedTimes`. */
const MAX_REPORTED = 100;

/** `cron.missed`. */
export async function listMissed(
  context: Context,
  name: string,
  options: MissedOptions,
): Promise<readonly Missed[]> {
  const job = checkJob(name);
  const known = ["schedule", "timeZone", "dialect", "since", "graceMs"];
  const { schedule: text, since, graceMs, ...reading } = checkKnown(options, known, "missed option");
  if (!(since instanceof Date) || Number.isNaN(since.getTime())) throw invalid("since must be a valid Date.");
  if (graceMs !== undefined) checkMs("graceMs", graceMs, 0, DAY_MS);
  const schedule = parseSchedule(text, reading);
  const now = context.clock.wall();
  const times = timesBetween(schedule, since.getTime() - 1, now - (graceMs ?? 0), MAX_TIMES + 1);
  if (times.length > MAX_TIMES)
    throw invalid(
      `since is too long ago: more than ${MAX_TIMES} times were scheduled since then. Pass a later one.`,
    );
  const history = await readWholeHistory(context, job);
  const dueUntil = now - (graceMs ?? allowedDelayMs(history));
  const due = times.filter((at) => at <= dueUntil);
  return withoutSuccess(context, job, due, groupByTime(history.runs, schedule));
}

/** Returns what `onMissed` reports: the times without a success, from the one that was started before this one. */
export async function missedBetween(
  context: Context,
  job: string,
  schedule: Schedule,
  [previousAt, currentAt]: readonly [number, number],
): Promise<readonly Missed[]> {
  const times = timesBetween(schedule, previousAt - 1, currentAt - 1, MAX_REPORTED + 1);
  // Usually there is only the previous time, and its record shows a success. The history is not needed then.
  if ((await withoutSuccess(context, job, times, new Map())).length === 0) return [];
  const { runs } = await readWholeHistory(context, job);
  return toReport(await withoutSuccess(context, job, times, groupByTime(runs, schedule)), previousAt);
}

/** The same for a run with an id. The store knows no scheduled time for it, so the history shows the pause. */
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
  const timeOf = (run: RunRecord) => schedule.atOrBefore(runTime(run)) ?? 0;
  const since = scheduledSince ?? 0;
  const from = runTime(previous) < since ? since : timeOf(previous) - 1;
  const times = timesBetween(schedule, from, timeOf(current) - 1, MAX_REPORTED + 1);
  return toReport(await withoutSuccess(context, job, times, groupByTime(runs, schedule)), timeOf(previous));
}

/** The previous time was started. If nothing is left of that run, it is too old to tell, and is not reported. */
function toReport(missed: readonly Missed[], previousAt: number): readonly Missed[] {
  const isForgotten = ({ scheduledAt, state }: Missed) =>
    state === "never" && scheduledAt.getTime() === previousAt;
  return missed.filter((one) => !isForgotten(one)).slice(0, MAX_REPORTED);
}

function readWholeHistory({ commands }: Context, job: string): Promise<JobHistory> {
  return commands.history({ job, limit: TASK_LIMITS.runs.max }, {});
}

type RunsByTime = ReadonlyMap<number | undefined, readonly RunRecord[]>;

function groupByTime(runs: readonly RunRecord[], schedule: Schedule): RunsByTime {
  const groups = new Map<number | undefined, RunRecord[]>();
  for (const run of runs) {
    const time = schedule.atOrBefore(runTime(run));
    groups.set(time, [...(groups.get(time) ?? []), run]);
  }
  return groups;
}

async function withoutSuccess(
  { commands }: Context,
  job: string,
  times: readonly number[],
  runsByTime: RunsByTime,
): Promise<readonly Missed[]> {
  const tasks = times.map((at) => ({ job, occurrence: new Date(at).toISOString() }));
  const records: (TaskRecord | null)[] = [];
  for (const part of inParts(tasks, MAX_TASKS_PER_REQUEST))
    records.push(...(await commands.look({ tasks: part, results: false }, {})).records);
  return times.flatMap((at, i) => {
    const state = missedState(records[i] ?? null, runsByTime.get(at) ?? []);
    const scheduledAt = new Date(at);
    return state ? [{ occurrence: scheduledAt.toISOString(), scheduledAt, state }] : [];
  });
}

/**
 * Returns how a time was missed, or `undefined` if it was not. Both sources are needed: the record expires after
 * `keepForMs` and knows nothing of runs with an id, and the history has only the latest runs.
 */
function missedState(record: TaskRecord | null, runs: readonly RunRecord[]): Missed["state"] | undefined {
  const states = [record?.state, ...runs.map((run) => (showsSuccess(run) ? "succeeded" : run.state))];
  // For a record of a later version, it is unknown whether the run was missed.
  if (states.some((state) => state === "succeeded" || state === "running" || state === "unknown"))
    return undefined;
  return states.find((state) => state === "failed" || state === "abandoned") ?? "never";
}

/**
 * Returns the scheduled times, newest first and at most 100, at which no run was delivered: the gaps between the listed
 * runs and after them. It goes back to the oldest of these runs, and to the job's latest change of schedule.
 */
export function missedTimes(history: JobHistory): readonly Date[] {
  const { runs, now, scheduledSince } = history;
  const schedule = parseStored(history);
  const oldest = runs.at(-1);
  if (!schedule || !oldest) return [];
  const delivered = groupByTime(runs, schedule);
  const from = Math.max(scheduledSince ?? 0, oldest.scheduledAt ?? oldest.startedAt);
  const missed: Date[] = [];
  let at = schedule.atOrBefore(now - allowedDelayMs(history));
  while (at !== undefined && at > from && missed.length < MAX_REPORTED) {
    if (!delivered.has(at)) missed.push(new Date(at));
    at = schedule.atOrBefore(at - 1);
  }
  return missed;
}
