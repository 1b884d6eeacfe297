import { onceChannel, taskLock } from "../../../runs/commands/keys.ts";
import type { FinishAsk, FinishReply, Task } from "../../../runs/commands/task-commands.ts";
import { publish, type Step } from "../database/database.ts";
import { dropRun, endRun } from "./history.ts";
import { jobs, keepJob } from "./job.ts";
import {
  compareAttempts,
  discountAttempt,
  findTask,
  hasSharedResult,
  keepTask,
  newTask,
  runId,
  runningKeepMs,
  saveTask,
  type TaskState,
} from "./task.ts";

/** Records an attempt's outcome, even if its `begin` never arrived. */
export function finish(step: Step, ask: FinishAsk): FinishReply {
  const { now } = step;
  const task = findTask(step, ask.task) ?? newTask(ask.task);
  const verdict = judgeEnding(task, ask);
  if (verdict === "stale") return { state: "stale", now };
  if (verdict === "ignored") return { state: "recorded", now };
  if (ask.state === "withdrawn") {
    withdraw(step, task, ask);
    return { state: "recorded", now };
  }
  const ending = { ...ask, state: ask.state };
  if (verdict === "new") {
    const attemptsBefore = task.attempts - Number(compareAttempts(ask, task.latest) === 0);
    recordEnding(step, task, ending, now);
    // A rejection doesn't count as an attempt.
    if ("job" in ask.task && ask.state === "failed" && !ask.remembered) task.attempts = attemptsBefore;
  }
  const endedAt = task.endedAt ?? now;
  const run = { ...ending, endedAt, countsFor: task.countsFor ?? endedAt };
  if (verdict === "new" || isMissingInJob(step, run)) recordInJob(step, run);
  notifyWaiters(step, ask.task);
  return { state: "recorded", now: endedAt };
}

/** Decides how to handle an attempt's reported outcome. */
export function judgeEnding(
  task: TaskState,
  ending: Pick<FinishAsk, "fence" | "round" | "state">,
): "new" | "repeated" | "ignored" | "stale" {
  const order = compareAttempts(ending, task.latest);
  // No attempt follows a success under the same lease, so the task has since been forgotten or reopened.
  if (order < 0 && ending.state === "succeeded" && ending.fence === task.latest.fence) return "ignored";
  if (order < 0) return "stale";
  if (order > 0) return task.state === "succeeded" ? "stale" : "new";
  if (task.state === ending.state) return "repeated";
  if (task.state === "idle" && ending.state === "succeeded" && hasSharedResult(task)) return "repeated";
  // Only a success can replace a recorded outcome, because its work is done.
  return task.state === "running" || ending.state === "succeeded" ? "new" : "ignored";
}

interface Ending
  extends Pick<
    FinishAsk,
    "fence" | "round" | "result" | "resultTypes" | "remembered" | "error" | "keepForMs"
  > {
  readonly state: "succeeded" | "failed" | "abandoned";
}

/** How long a result that isn't retained stays available to waiting calls. */
const SHARED_FOR_MS = 60_000;

/** A success retained for 0 ms leaves the task idle, so the next call runs again. */
export function recordEnding(step: Step, task: TaskState, ending: Ending, endedAt: number): void {
  const { state, fence, round, result, resultTypes, remembered, error } = ending;
  Object.assign(task, { state, latest: { fence, round }, endedAt, result, resultTypes, remembered, error });
  task.attempts = Math.max(task.attempts, 1);
  // An attempt whose start request was lost reuses the previous attempt's number, but not its result.
  task.sharedAttempt = 0;
  const isShared = ending.keepForMs === 0;
  if (isShared)
    Object.assign(task, { state: "idle", sharedAttempt: task.attempts, wasInterrupted: false, error: null });
  saveTask(step, task, isShared ? SHARED_FOR_MS : ending.keepForMs);
}

type EndedRun = FinishAsk & Ending & { readonly endedAt: number; readonly countsFor: number };

/**
 * Whether the job's record lacks this outcome, so a retry must record it again. This includes a removed job, which
 * Redis can't tell from an interrupted script.
 */
function isMissingInJob(step: Step, { task, state, endedAt, countsFor }: EndedRun): boolean {
  if ("once" in task) return false;
  const job = jobs(step).get(task.job);
  if (state !== "succeeded") return (job?.lastFailedAt ?? 0) < endedAt;
  return (job?.lastSucceededAt ?? 0) < endedAt || (job?.succeededUntil ?? 0) < countsFor;
}

function recordInJob(step: Step, run: EndedRun): void {
  const { task, state, endedAt, host, metadata, error } = run;
  if ("once" in task) return;
  const job = keepJob(step, task.job, run.keepForMs);
  if (state === "succeeded") {
    job.lastSucceededAt = Math.max(job.lastSucceededAt ?? 0, endedAt);
    job.succeededUntil = Math.max(job.succeededUntil ?? 0, run.countsFor);
  } else {
    Object.assign(job, { lastFailedAt: endedAt, lastError: error });
  }
  endRun(step, task, runId(run), { state, endedAt, host, metadata, error });
}

/** Records that the attempt never ran. If its `begin` is still in flight, it becomes stale. */
export function withdraw(
  step: Step,
  task: TaskState,
  ask: Pick<FinishAsk, "task" | "fence" | "round" | "keepForMs" | "lockAtMostForMs">,
): void {
  const hasBegun = compareAttempts(ask, task.latest) === 0;
  if (hasBegun) {
    discountAttempt(task);
    dropRun(step, ask.task, runId(ask));
    const job = "job" in ask.task ? jobs(step).get(ask.task.job) : undefined;
    if (job?.fence === ask.fence) job.startedAt = null;
    // If an earlier attempt ran, lockAtLeastForMs still applies.
    if (task.attempts === 0 && job?.fence === ask.fence) job.start = undefined;
  } else if (task.state === "running") {
    // This lease proves that the previous one ended.
    endRun(step, ask.task, runId(task.latest), { state: "abandoned", endedAt: step.now });
    task.state = "abandoned";
  }
  task.latest = { fence: ask.fence, round: ask.round };
  keepTask(step, task, runningKeepMs(ask));
}

export function notifyWaiters(step: Step, task: Task): void {
  if ("once" in task) publish(step, onceChannel(taskLock(task)), "ask");
}
