import { fingerprintsDiffer } from "../../../runs/check.ts";
import type { BeginAsk, Task, TaskLock } from "../../../runs/commands/task-commands.ts";
import { openTable, type Step } from "../database/database.ts";
import type { Table } from "../database/table.ts";

// A task is an occurrence of a job, or a key of `once`. Its attempts run one at a time under an ordinary lock, and its
// state says whether another one is needed.
//
// Read on in this order: begin.ts, finish.ts, carried.ts, once.ts, job.ts.

/** Identifies an attempt: the fencing token of its lease, and its number under that lease. Both only increase. */
export interface AttemptId {
  readonly fence: number;
  readonly round: number;
}

export interface TaskState {
  readonly id: Task;
  /** `idle`: no attempt counts. There was none, it was withdrawn, the task was reopened or forgotten, or its result is not kept. */
  state: "running" | "succeeded" | "failed" | "abandoned" | "idle";
  attempts: number;
  /** The latest attempt. Requests of earlier ones are stale. */
  latest: AttemptId;
  /** The call that began it with the grant of its lock. */
  begunBy: string | undefined;
  /** For a job: the latest calls that have begun an attempt in that way, or have given up, newest first. */
  calls?: readonly string[];
  /** For `once`: the latest calls that have forgotten the key, newest first. */
  forgottenBy: readonly string[];
  /** For `once`: the latest attempt whose result is not kept, and only goes to the calls that waited for it; or 0. */
  sharedAttempt: number;
  lock: TaskLock;
  startedAt: number | null;
  endedAt: number | null;
  /** When the latest attempt must have ended. */
  deadline: number;
  /** The scheduled time of the job that was started before this task; `undefined` until this one starts. */
  previousAt: number | null | undefined;
  /** For a job: the scheduled time, or else when the latest attempt started. */
  countsFor: number | null;
  /** For a job: the longest `keepForMs` of its attempts. A start by hand may not know the job's. */
  longestKeepMs: number;
  /** Whether an attempt before the latest one was cut off, so that its effects are unknown. */
  wasInterrupted: boolean;
  fingerprint: string;
  result: string | null;
  resultTypes: string | undefined;
  remembered: boolean;
  error: string | null;
  keptUntil: number;
}

/** A task outlives the latest possible end of its attempt by this long. */
const SPARE_MS = 60_000;

export function findTask(step: Step, id: Task): TaskState | undefined {
  return tasks(step).get(taskKey(id));
}

export function saveTask(step: Step, task: TaskState, keepMs: number): void {
  task.keptUntil = step.now + Math.max(keepMs, task.longestKeepMs);
  tasks(step).set(taskKey(task.id), task);
}

/** Keeps a task for at least `keepMs`. Nothing has run, so its `longestKeepMs` does not start again. */
export function keepTask(step: Step, task: TaskState, keepMs: number): void {
  task.keptUntil = Math.max(task.keptUntil, step.now + keepMs);
  tasks(step).set(taskKey(task.id), task);
}

function tasks(step: Step): Table<TaskState> {
  return openTable(step, "tasks");
}

function taskKey(id: Task): string {
  return JSON.stringify("once" in id ? [id.once] : [id.job, id.occurrence]);
}

export function parseTaskKey(key: string): Task {
  const [name, occurrence] = JSON.parse(key) as [string, string?];
  return occurrence === undefined ? { once: name } : { job: name, occurrence };
}

/** A key of `once` forgets its fingerprint when every attempt has ended with an error of its own. */
export function hasOtherFingerprint(task: TaskState, fingerprint: string): boolean {
  const isFree =
    "once" in task.id && (task.state === "failed" || task.state === "idle") && !task.wasInterrupted;
  return !isFree && fingerprintsDiffer(task.fingerprint, fingerprint);
}

/** The number of the latest attempt that has ended. The task's result and error are that attempt's. */
export function endedAttempt({ state, attempts }: TaskState): number {
  return state === "running" ? attempts - 1 : attempts;
}

export function hasSharedResult(task: TaskState): boolean {
  return task.sharedAttempt > 0 && task.sharedAttempt === endedAttempt(task);
}

export function startAttempt(
  task: TaskState,
  ask: Pick<BeginAsk, "fence" | "round" | "lock" | "lockAtMostForMs" | "fingerprint">,
  now: number,
): void {
  // A shared result lasts through one more attempt, and must not pass for the result of another request.
  if (!hasSharedResult(task) || task.fingerprint !== ask.fingerprint) task.sharedAttempt = 0;
  task.wasInterrupted ||= task.state === "abandoned";
  task.state = "running";
  task.attempts++;
  task.latest = { fence: ask.fence, round: ask.round };
  task.begunBy = undefined;
  task.lock = ask.lock;
  task.startedAt = now;
  task.deadline = now + ask.lockAtMostForMs;
  // A start by hand names no trigger, and the occurrence stays that of the trigger that took it.
  if ("once" in task.id || ask.fingerprint !== "") task.fingerprint = ask.fingerprint;
}

export function isRunningFor(task: TaskState, { id }: Pick<BeginAsk, "id">): boolean {
  return task.state === "running" && task.begunBy === id;
}

/** The latest attempt never ran, so it does not count. The task keeps its id, so that its delayed requests are stale. */
export function discountAttempt(task: TaskState): void {
  task.attempts--;
  task.state = task.attempts > 0 ? "failed" : "idle";
}

/** How long a task is kept while an attempt may still run. */
export function runningKeepMs(ask: { readonly keepForMs: number; readonly lockAtMostForMs: number }): number {
  return Math.max(ask.keepForMs, ask.lockAtMostForMs + SPARE_MS);
}

/** Negative if `one` is the earlier attempt, 0 if both are the same. */
export function compareAttempts(one: AttemptId, other: AttemptId): number {
  return one.fence - other.fence || one.round - other.round;
}

/** The id of an attempt in the history of its job. */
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
