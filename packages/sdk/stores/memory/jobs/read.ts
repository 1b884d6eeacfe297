import type {
  CronCommands,
  JobHistory,
  JobPage,
  OnceDetails,
  RunRecord,
  Task,
  TaskRecord,
} from "../../../runs/commands/task-commands.ts";
import type { Step } from "../database/database.ts";
import { copyJson, hasStarted, histories } from "./history.ts";
import { jobs } from "./job.ts";
import type { HasEnded } from "./running-attempt.ts";
import { findTask, hasSharedResult, runId, type TaskState } from "./task.ts";

export function look(
  step: Step,
  id: Task,
  { results, details }: { readonly results: boolean; readonly details: boolean },
  hasEnded: HasEnded,
): TaskRecord | null {
  const task = findTask(step, id);
  if (!task) return null;
  const { state, attempts: attempt, startedAt, remembered, error } = task;
  const once = { ...describeOnce(task, results), ...(details && { keptUntil: task.keptUntil }) };
  const record = {
    attempt,
    startedAt,
    result: results ? task.result : null,
    remembered,
    error,
    ...((results || details) && "once" in id && { once }),
  };
  if (state !== "running") return { ...record, state, endedAt: task.endedAt };
  return { ...record, state: hasEnded(task) ? "abandoned" : "running", endedAt: null };
}

function describeOnce(task: TaskState, withResult: boolean): OnceDetails {
  const { latest, resultTypes, sharedAttempt: attempt, fingerprint } = task;
  const hasResult = task.state === "succeeded" || hasSharedResult(task);
  return {
    fence: latest.fence,
    ...(withResult && hasResult && resultTypes && { resultTypes }),
    ...(hasSharedResult(task) && { shared: { attempt, fingerprint } }),
  };
}

/** Returns a job and its latest runs, appending the most recently started and ended runs if they're older. */
export function readHistory(step: Step, name: string, limit: number, hasEnded: HasEnded): JobHistory {
  const job = jobs(step).get(name);
  const schedule = job?.schedule && step.now < job.schedule.until ? job.schedule : undefined;
  const lines = (histories(step).get(name)?.runs ?? []).map((run) => withTrueState(step, run, hasEnded));
  const latest = lines.slice(0, limit).flat();
  const started = lines.flat().filter(hasStarted);
  const wanted = [started[0], started.find(({ state }) => state !== "running")];
  const older =
    latest.length < limit ? [] : started.filter((run) => wanted.includes(run) && !latest.includes(run));
  return {
    now: step.now,
    schedule: schedule?.expression ?? null,
    timeZone: schedule?.timeZone ?? null,
    scheduledSince: schedule?.since ?? null,
    missedAfterMs: schedule?.missedAfterMs ?? null,
    lastSucceededAt: job?.lastSucceededAt ?? null,
    succeededUntil: job?.succeededUntil ?? null,
    lastFailedAt: job?.lastFailedAt ?? null,
    lastError: job?.lastError ?? null,
    runs: copyJson([...latest, ...older]),
  };
}

/**
 * Returns the run with its actual state. A run recorded as `running` may turn out to be abandoned or withdrawn. For a
 * withdrawn run, returns an empty list.
 */
function withTrueState(step: Step, run: RunRecord, hasEnded: HasEnded): RunRecord[] {
  if (run.state !== "running") return [run];
  const task = findTask(step, run);
  const isLatest = task !== undefined && runId(task.latest) === run.id;
  if (isLatest && task.state === "idle") return [];
  return [isLatest && !hasEnded(task) ? run : { ...run, state: "abandoned" }];
}

const JOBS_PER_PAGE = 50;

export function readJobs(
  step: Step,
  { prefix, cursor, limit }: Parameters<CronCommands["jobs"]>[0],
  hasEnded: HasEnded,
): JobPage {
  const page = jobs(step).scan(cursor, JOBS_PER_PAGE);
  const found = page.keys
    .filter((name) => name.startsWith(prefix))
    .map((job) => ({ job, ...readHistory(step, job, limit, hasEnded) }));
  return {
    jobs: found.filter(({ schedule, runs }) => schedule !== null || runs.length > 0),
    cursor: page.cursor,
  };
}
