import type { BeginAsk, Task, TaskLock } from "../../../runs/commands/task-commands.ts";
import { fingerprintsDiffer } from "../../../runs/limits-and-validation.ts";
import { type CommandContext, openTable } from "../database/database.ts";
import type { Table } from "../database/expiring-table.ts";

// A task is a job occurrence or a `once` key. Its attempts run one at a time under an ordinary lock, and its state
// determines whether another is needed.
//
// Suggested reading order: begin-attempt.ts, finish-attempt.ts, piggyback-on-lock-requests.ts, once-commands.ts,
// job-state.ts.

/** Identifies an attempt by its fencing token and its number within that lease. Both only increase. */
export interface AttemptId {
  readonly fence: number;
  readonly round: number;
}

export interface TaskState {
  readonly id: Task;
  /**
   * `idle` means the task isn't running and has no outcome in effect: it has had no attempt, its attempt was withdrawn,
   * it was reopened or forgotten, or its result isn't retained.
   */
  state: "running" | "succeeded" | "failed" | "abandoned" | "idle";
  attempts: number;
  /** The latest attempt. Requests from earlier attempts are stale. */
  latest: AttemptId;
  /** The call that started the latest attempt while acquiring its lock. */
  begunBy: string | undefined;
  /**
   * Jobs only: recent calls that either gave up or started an attempt in the request that acquired the lock. Newest
   * first.
   */
  calls?: readonly string[];
  /** Recent `forget` or `reopen` calls that cleared the outcome, newest first. */
  forgottenBy: readonly string[];
  /** `once` only: the latest attempt whose result is shared with waiting calls but not retained, or 0. */
  sharedAttempt: number;
  lock: TaskLock;
  startedAt: number | null;
  endedAt: number | null;
  deadline: number;
  /**
   * The latest scheduled time for which the job had started a run before this task began. `undefined` until this task
   * begins.
   */
  previousAt: number | null | undefined;
  /** Jobs only: the scheduled time, falling back to the latest attempt's start time, or to 0 with `oncePer`. */
  countsFor: number | null;
  /**
   * Jobs only: the longest `keepForMs` of any attempt. A manual run may not know the job's `keepForMs`, and must not
   * shorten how long the task is kept.
   */
  longestKeepMs: number;
  /** Whether an earlier attempt was interrupted, leaving its effects unknown. */
  wasInterrupted: boolean;
  fingerprint: string;
  result: string | null;
  resultTypes: string | undefined;
  remembered: boolean;
  error: string | null;
  keptUntil: number;
}

/** How long a task outlives its attempt's deadline. */
const RETENTION_AFTER_DEADLINE_MS = 60_000;

export function findTask(context: CommandContext, taskId: Task): TaskState | undefined {
  return tasksTable(context).get(taskKey(taskId));
}

export function saveTask(context: CommandContext, task: TaskState, retentionMs: number): void {
  task.keptUntil = context.now + Math.max(retentionMs, task.longestKeepMs);
  tasksTable(context).set(taskKey(task.id), task);
}

/**
 * Keeps a task for at least `retentionMs` from now. Used when no function ran. Unlike `saveTask`, this doesn't restart
 * the `longestKeepMs` period.
 */
export function extendTaskRetention(context: CommandContext, task: TaskState, retentionMs: number): void {
  task.keptUntil = Math.max(task.keptUntil, context.now + retentionMs);
  tasksTable(context).set(taskKey(task.id), task);
}

function tasksTable(context: CommandContext): Table<TaskState> {
  return openTable(context, "tasks");
}

function taskKey(taskId: Task): string {
  return JSON.stringify("once" in taskId ? [taskId.once] : [taskId.job, taskId.occurrence]);
}

export function parseTaskKey(key: string): Task {
  const [name, occurrence] = JSON.parse(key) as [string, string?];
  return occurrence === undefined ? { once: name } : { job: name, occurrence };
}

/**
 * Whether `fingerprint` conflicts with the task's. A failed or idle `once` key accepts any fingerprint, unless one of
 * its attempts was interrupted.
 */
export function hasFingerprintConflict(task: TaskState, fingerprint: string): boolean {
  const acceptsAnyFingerprint =
    "once" in task.id && (task.state === "failed" || task.state === "idle") && !task.wasInterrupted;
  return !acceptsAnyFingerprint && fingerprintsDiffer(task.fingerprint, fingerprint);
}

/** The number of the last attempt that ended, which produced the task's result and error. */
export function lastEndedAttemptNumber({ state, attempts }: TaskState): number {
  return state === "running" ? attempts - 1 : attempts;
}

export function hasSharedResult(task: TaskState): boolean {
  return task.sharedAttempt > 0 && task.sharedAttempt === lastEndedAttemptNumber(task);
}

export function startAttempt(
  task: TaskState,
  request: Pick<BeginAsk, "fence" | "round" | "lock" | "lockAtMostForMs" | "fingerprint">,
  now: number,
): void {
  // Keep the previous attempt's shared result available during this attempt, but only if their fingerprints match.
  // Otherwise, it could be mistaken for the result of a different request.
  if (!hasSharedResult(task) || task.fingerprint !== request.fingerprint) task.sharedAttempt = 0;
  task.wasInterrupted ||= task.state === "abandoned";
  task.state = "running";
  task.attempts++;
  task.latest = { fence: request.fence, round: request.round };
  task.begunBy = undefined;
  task.lock = request.lock;
  task.startedAt = now;
  task.deadline = now + request.lockAtMostForMs;
  // A manual run has no fingerprint, so keep the one from the trigger that claimed the occurrence.
  if ("once" in task.id || request.fingerprint !== "") task.fingerprint = request.fingerprint;
}

export function isRunningForCallId(task: TaskState, { id }: Pick<BeginAsk, "id">): boolean {
  return task.state === "running" && task.begunBy === id;
}

/**
 * Stops counting the latest attempt, which never ran. Keeps the attempt's ID, so that its delayed requests are rejected
 * as stale.
 */
export function rollBackAttempt(task: TaskState): void {
  task.attempts--;
  task.state = task.attempts > 0 ? "failed" : "idle";
}

/** How long to retain a task whose attempt may still be running. */
export function runningTaskRetentionMs(request: {
  readonly keepForMs: number;
  readonly lockAtMostForMs: number;
}): number {
  return Math.max(request.keepForMs, request.lockAtMostForMs + RETENTION_AFTER_DEADLINE_MS);
}

/** Negative if `a` is the earlier attempt, 0 if both are the same. */
export function compareAttempts(a: AttemptId, b: AttemptId): number {
  return a.fence - b.fence || a.round - b.round;
}

export function runId({ fence, round }: AttemptId): string {
  return `${fence}.${round}`;
}

export function newTask(id: Task): TaskState {
  return {
    id,
    state: "idle",
    attempts: 0,
    latest: { fence: 0, round: 0 },
    begunBy: undefined,
    forgottenBy: [],
    sharedAttempt: 0,
    lock: "job",
    startedAt: null,
    endedAt: null,
    deadline: 0,
    previousAt: undefined,
    countsFor: null,
    longestKeepMs: 0,
    wasInterrupted: false,
    fingerprint: "",
    result: null,
    resultTypes: undefined,
    remembered: false,
    error: null,
    keptUntil: 0,
  };
}
