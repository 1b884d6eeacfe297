import { onceChannel, taskLock } from "../../../runs/commands/redis-key-names.ts";
import type { FinishAsk, FinishReply, Task } from "../../../runs/commands/task-commands.ts";
import { type CommandContext, publish } from "../database/database.ts";
import { extendJobRetention, jobsTable } from "./job-state.ts";
import { dropRun, recordRunOutcome } from "./run-history.ts";
import {
  compareAttempts,
  extendTaskRetention,
  findTask,
  hasSharedResult,
  newTask,
  rollBackAttempt,
  runId,
  runningTaskRetentionMs,
  saveTask,
  type TaskState,
} from "./task-state.ts";

/** Records an attempt's outcome, even if its `begin` never arrived. */
export function finish(context: CommandContext, request: FinishAsk): FinishReply {
  const { now } = context;
  const task = findTask(context, request.task) ?? newTask(request.task);
  const outcomeClassification = classifyOutcome(task, request);
  if (outcomeClassification === "stale") return { state: "stale", now };
  if (outcomeClassification === "ignored") return { state: "recorded", now };
  if (request.state === "withdrawn") {
    withdrawAttempt(context, task, request);
    return { state: "recorded", now };
  }
  const outcome = { ...request, state: request.state };
  if (outcomeClassification === "new") recordOutcome(context, task, outcome, now);
  const endedAt = task.endedAt ?? now;
  const endedRun = { ...outcome, endedAt, countsFor: task.countsFor ?? endedAt };
  if (outcomeClassification === "new" || isOutcomeMissingFromJob(context, endedRun))
    recordOutcomeInJob(context, endedRun);
  notifyWaiters(context, request.task);
  return { state: "recorded", now: endedAt };
}

export function classifyOutcome(
  task: TaskState,
  outcome: Pick<FinishAsk, "fence" | "round" | "state">,
): "new" | "repeated" | "ignored" | "stale" {
  const attemptComparison = compareAttempts(outcome, task.latest);
  // If this attempt succeeded and the task has a later round under the same lease, that round can't be another attempt,
  // because a success is never retried. It must come from `forget` or `reopen`.
  if (attemptComparison < 0 && outcome.state === "succeeded" && outcome.fence === task.latest.fence)
    return "ignored";
  if (attemptComparison < 0) return "stale";
  if (attemptComparison > 0) return task.state === "succeeded" ? "stale" : "new";
  if (task.state === outcome.state) return "repeated";
  if (task.state === "idle" && outcome.state === "succeeded" && hasSharedResult(task)) return "repeated";
  // Only a success can replace a recorded outcome, because its work is done.
  return task.state === "running" || outcome.state === "succeeded" ? "new" : "ignored";
}

interface AttemptOutcome
  extends Pick<
    FinishAsk,
    "fence" | "round" | "result" | "resultTypes" | "remembered" | "error" | "keepForMs"
  > {
  readonly state: "succeeded" | "failed" | "abandoned";
}

/** How long a result that isn't retained stays available to waiting calls. */
const SHARED_RESULT_TTL_MS = 60_000;

/** A success with `keepForMs: 0` leaves the task idle, so the next call runs again. */
export function recordOutcome(
  context: CommandContext,
  task: TaskState,
  outcome: AttemptOutcome,
  endedAt: number,
): void {
  const { state, fence, round, result, resultTypes, remembered, error } = outcome;
  Object.assign(task, { state, latest: { fence, round }, endedAt, result, resultTypes, remembered, error });
  task.attempts = Math.max(task.attempts, 1);
  // If this attempt's start request was lost, it has the same number as the previous attempt. Clear `sharedAttempt` so
  // that this outcome isn't treated as the previous attempt's shared result.
  task.sharedAttempt = 0;
  const isSharedResult = outcome.keepForMs === 0;
  if (isSharedResult)
    Object.assign(task, { state: "idle", sharedAttempt: task.attempts, wasInterrupted: false, error: null });
  saveTask(context, task, isSharedResult ? SHARED_RESULT_TTL_MS : outcome.keepForMs);
}

type EndedRun = FinishAsk & AttemptOutcome & { readonly endedAt: number; readonly countsFor: number };

/**
 * Whether the job's record lacks this outcome, in which case a retried `finish` must record it again.
 *
 * Also returns true if the job was removed. That matches Redis, where a removed job looks the same as a job that an
 * interrupted script failed to update.
 */
function isOutcomeMissingFromJob(
  context: CommandContext,
  { task, state, endedAt, countsFor }: EndedRun,
): boolean {
  if ("once" in task) return false;
  const job = jobsTable(context).get(task.job);
  if (state !== "succeeded") return (job?.lastFailedAt ?? 0) < endedAt;
  return (job?.lastSucceededAt ?? 0) < endedAt || (job?.succeededUntil ?? 0) < countsFor;
}

function recordOutcomeInJob(context: CommandContext, endedRun: EndedRun): void {
  const { task, state, endedAt, host, metadata, error } = endedRun;
  if ("once" in task) return;
  const job = extendJobRetention(context, task.job, endedRun.keepForMs);
  if (state === "succeeded") {
    job.lastSucceededAt = Math.max(job.lastSucceededAt ?? 0, endedAt);
    job.succeededUntil = Math.max(job.succeededUntil ?? 0, endedRun.countsFor) || null;
  } else {
    Object.assign(job, { lastFailedAt: endedAt, lastError: error });
  }
  recordRunOutcome(context, task, runId(endedRun), { state, endedAt, host, metadata, error });
}

/**
 * Records that the attempt never ran. If its `begin` request is still in flight, that request will be rejected as
 * stale.
 */
export function withdrawAttempt(
  context: CommandContext,
  task: TaskState,
  request: Pick<FinishAsk, "task" | "fence" | "round" | "keepForMs" | "lockAtMostForMs">,
): void {
  const hasAttemptBegun = compareAttempts(request, task.latest) === 0;
  if (hasAttemptBegun) {
    rollBackAttempt(task);
    dropRun(context, request.task, runId(request));
    const job = "job" in request.task ? jobsTable(context).get(request.task.job) : undefined;
    if (job?.fence === request.fence) job.startedAt = null;
    // If an earlier attempt ran, lockAtLeastForMs still applies.
    if (task.attempts === 0 && job?.fence === request.fence) job.start = undefined;
  } else if (task.state === "running") {
    // This request has a newer lease, so the attempt recorded as running must have lost its own.
    recordRunOutcome(context, request.task, runId(task.latest), { state: "abandoned", endedAt: context.now });
    task.state = "abandoned";
  }
  task.latest = { fence: request.fence, round: request.round };
  extendTaskRetention(context, task, runningTaskRetentionMs(request));
}

export function notifyWaiters(context: CommandContext, task: Task): void {
  if ("once" in task) publish(context, onceChannel(taskLock(task)), "ask");
}
