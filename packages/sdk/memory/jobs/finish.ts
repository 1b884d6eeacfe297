import type { FinishAsk, FinishReply, Reopened, Task } from "../../cron/commands.ts";
import { onceChannel, taskLock } from "../../cron/store/keys.ts";
import { publish, type Step } from "../database.ts";
import { dropRun, endRun } from "./history.ts";
import { jobs, keepJob } from "./job.ts";
import {
  compareAttempts,
  findTask,
  newTask,
  runId,
  runningKeepMs,
  saveTask,
  type TaskState,
} from "./task.ts";

/** Records how an attempt has ended, unless a later one has started. Its `begin` may never have arrived. */
export function finish(step: Step, ask: FinishAsk): FinishReply {
  const { now } = step;
  const task = findTask(step, ask.task) ?? newTask(ask.task);
  const order = compareAttempts(ask, task.latest);
  const hasBegun = order === 0;
  if (order < 0 || (task.state === "succeeded" && !hasBegun)) return { state: "stale", now };

  const isRepetition = hasBegun && task.state === ask.state;
  if (isRepetition) {
    notifyWaiters(step, ask.task);
    return { state: "recorded", now: task.endedAt ?? now };
  }
  // The attempt has ended in another way. Only a success counts even then, since its work is done.
  if (hasBegun && task.state !== "running" && ask.state !== "succeeded") return { state: "recorded", now };

  if (ask.state === "withdrawn") withdraw(step, ask, task, hasBegun);
  else record(step, ask, task, ask.state);
  return { state: "recorded", now };
}

function record(
  step: Step,
  ask: FinishAsk,
  task: TaskState,
  state: "succeeded" | "failed" | "abandoned",
): void {
  const { now } = step;
  const { fence, round, result, resultTypes, remembered, error, host, metadata } = ask;
  Object.assign(task, {
    state,
    latest: { fence, round },
    endedAt: now,
    result,
    resultTypes,
    remembered,
    error,
  });
  task.attempts = Math.max(task.attempts, 1);
  saveTask(step, task, ask.keepForMs);
  notifyWaiters(step, ask.task);
  if ("once" in ask.task) return;

  const job = keepJob(step, ask.task.job, ask.keepForMs);
  if (state === "succeeded") job.lastSucceededAt = now;
  else Object.assign(job, { lastFailedAt: now, lastError: error });
  endRun(step, ask.task, runId(ask), { state, endedAt: now, host, metadata, error });
}

/** The attempt never ran, so it does not count. The task keeps its id, so that a delayed `begin` is stale. */
function withdraw(step: Step, ask: FinishAsk, task: TaskState, hasBegun: boolean): void {
  if (hasBegun) {
    task.attempts--;
    task.state = task.attempts > 0 ? "failed" : "idle";
    dropRun(step, ask.task, runId(ask));
    // If an earlier attempt has run, lockAtLeastForMs still counts.
    const job = "job" in ask.task ? jobs(step).get(ask.task.job) : undefined;
    if (task.attempts === 0 && job?.fence === ask.fence) job.start = undefined;
  } else if (task.state === "running") {
    // This lease proves that the one before has ended.
    endRun(step, ask.task, runId(task.latest), { state: "abandoned", endedAt: step.now });
    task.state = "abandoned";
  }
  task.latest = { fence: ask.fence, round: ask.round };
  saveTask(step, task, Math.max(task.keptUntil - step.now, runningKeepMs(ask)));
}

function notifyWaiters(step: Step, task: Task): void {
  if ("once" in task) publish(step, onceChannel(taskLock(task)), "ask");
}

/** Lets a task run again with all its attempts. `hasEnded`: whether an attempt that has recorded no end is over. */
export function reopen(
  step: Step,
  id: Task,
  force: boolean,
  hasEnded: (task: TaskState) => boolean,
): Reopened {
  const task = findTask(step, id);
  if (!task) return "unknown";
  if (task.state === "succeeded" && !force) return "succeeded";
  if (task.state === "running") {
    if (!hasEnded(task)) return "running";
    endRun(step, id, runId(task.latest), { state: "abandoned", endedAt: step.now });
  }
  Object.assign(task, { state: "idle", attempts: 0, result: null });
  return "reopened";
}

/** Forgets a key of `once`. Returns false if it is running. */
export function forget(step: Step, id: Task): boolean {
  const task = findTask(step, id);
  if (!task || task.state === "idle") return true;
  if (task.state === "running" && step.now < task.deadline) return false;
  // With a later round, delayed requests of the forgotten attempt are stale.
  task.latest = { ...task.latest, round: task.latest.round + 1 };
  Object.assign(task, { state: "idle", attempts: 0, wasInterrupted: false, fingerprint: "" });
  Object.assign(task, { result: null, resultTypes: undefined, error: null });
  return true;
}
