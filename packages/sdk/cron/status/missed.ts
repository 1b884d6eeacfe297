import { checkKnown, checkMs } from "../../core/check.ts";
import { invalid } from "../../core/errors.ts";
import type { RunOptions } from "../../core/index.ts";
import { checkJob, DAY_MS, TASK_LIMITS } from "../../runs/check.ts";
import type { JobHistory, RunRecord, TaskRecord } from "../../runs/commands/task-commands.ts";
import { inParts, TASKS_PER_SCRIPT } from "../../runs/commands/task-reader.ts";
import type { Context } from "../../runs/context.ts";
import type { ScheduleDialect } from "../schedule/expression.ts";
import { parseSchedule, parseStored, type Schedule, timesBetween } from "../schedule/schedule.ts";
import { allowedDelayMs, runTime, showsSuccess } from "./due.ts";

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
/** The most times in a report of `onMissed`, and of `missedTimes`. */
export const MAX_REPORTED = 100;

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
  const dueUntil = now - (graceMs ?? allowedDelayMs(history, schedule));
  const due = times.filter((at) => at <= dueUntil);
  return withoutSuccess(await readRecords(context, job, due), groupByTime(history.runs, schedule));
}

export function readWholeHistory(
  { commands }: Context,
  job: string,
  options: RunOptions = {},
): Promise<JobHistory> {
  return commands.history({ job, limit: TASK_LIMITS.runs.max }, options);
}

type RunsByTime = ReadonlyMap<number | undefined, readonly RunRecord[]>;

export function groupByTime(runs: readonly RunRecord[], schedule: Schedule): RunsByTime {
  const groups = new Map<number | undefined, RunRecord[]>();
  for (const run of runs) {
    const time = schedule.atOrBefore(runTime(run));
    groups.set(time, [...(groups.get(time) ?? []), run]);
  }
  return groups;
}

type RecordsByTime = ReadonlyMap<number, TaskRecord | null>;

export async function readRecords(
  { commands }: Context,
  job: string,
  times: readonly number[],
  options: RunOptions = {},
): Promise<RecordsByTime> {
  const tasks = times.map((at) => ({ job, occurrence: new Date(at).toISOString() }));
  const records: (TaskRecord | null)[] = [];
  // One script at a time, since several would use up the tries of a report side by side.
  for (const part of inParts(tasks, TASKS_PER_SCRIPT))
    records.push(...(await commands.look({ tasks: part, results: false }, options)).records);
  return new Map(times.map((at, i) => [at, records[i] ?? null]));
}

export function withoutSuccess(records: RecordsByTime, runsByTime: RunsByTime): readonly Missed[] {
  return [...records].flatMap(([at, record]) => {
    const state = missedState(record, runsByTime.get(at) ?? []);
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
  let at = schedule.atOrBefore(now - allowedDelayMs(history, schedule));
  while (at !== undefined && at > from && missed.length < MAX_REPORTED) {
    if (!delivered.has(at)) missed.push(new Date(at));
    at = schedule.atOrBefore(at - 1);
  }
  return missed;
}
