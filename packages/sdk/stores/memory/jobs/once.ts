import type { AcquireMode } from "../../../core/commands/lease-commands.ts";
import type { AcquiredWith, ReleasedWith } from "../../../core/commands/piggyback.ts";
import type { Claim } from "../../../core/commands/target.ts";
import type {
  OnceBeginReply,
  OnceBeginRequest,
  OnceCallId,
  OnceFinishRequest,
} from "../../../once/commands/once-commands.ts";
import type { FinishReply } from "../../../runs/commands/task-commands.ts";
import { fingerprintsDiffer } from "../../../runs/validate.ts";
import type { Step } from "../database/database.ts";
import { acquire } from "../lock/acquire.ts";
import { findOwnLease } from "../lock/holders.ts";
import { release } from "../lock/leases.ts";
import { findLock, type Request } from "../lock/lock.ts";
import { classifyOutcome, notifyWaiters, recordOutcome } from "./finish.ts";
import {
  compareAttempts,
  discountAttempt,
  endedAttempt,
  findTask,
  hasOtherFingerprint,
  hasSharedResult,
  isRunningFor,
  newTask,
  runningKeepMs,
  saveTask,
  startAttempt,
  type TaskState,
} from "./task.ts";

// `once` starts an attempt in the request that acquires its lock, and finishes the attempt in the request that releases
// the lock. Waiting calls don't queue. They're all notified when an attempt ends, and then they read its result.

export function acquireAndBegin(
  step: Step,
  ask: OnceBeginRequest,
  request: Request,
  mode: AcquireMode,
  maxWaiters: number,
): AcquiredWith<OnceBeginReply> {
  const task = findTask(step, ask.task) ?? newTask(ask.task);
  // If this call already started the running attempt, this request is a retry and may already hold the lock. Only
  // `acquire` can tell, so don't reply from the stored state.
  const reply = isRunningFor(task, ask) ? undefined : findAnswer(task, ask);
  if (reply) return { lock: "skipped", work: reply };

  const lock = acquire(step, request, mode, maxWaiters);
  if (lock.status === "granted") return { lock, work: begin(step, task, ask, lock.fence) };
  const isRunning = task.state === "running";
  return { lock, work: { state: "busy", attempt: isRunning ? task.attempts : task.attempts + 1, isRunning } };
}

function findAnswer(task: TaskState, request: OnceBeginRequest): OnceBeginReply | undefined {
  const { result, resultTypes, remembered, error } = task;
  const succeeded = { state: "succeeded", result, remembered, ...(resultTypes && { resultTypes }) } as const;
  if (hasOtherFingerprint(task, request.fingerprint)) return { state: "mismatch" };
  if (task.state === "succeeded") return succeeded;
  // The rest only applies to a call that waited for an attempt that has now ended. Compare attempt numbers instead of
  // checking the state, because a faster call may have already started the next attempt.
  if (request.awaitedAttempt === 0 || endedAttempt(task) < request.awaitedAttempt) return undefined;
  if (hasSharedResult(task))
    return fingerprintsDiffer(task.fingerprint, request.fingerprint) ? undefined : succeeded;
  return request.shareFailure && error !== null ? { state: "failed", error, details: result } : undefined;
}

function begin(step: Step, task: TaskState, request: OnceBeginRequest, fence: number): OnceBeginReply {
  const attempt = { ...request, fence, round: 1, lock: "task" } as const;
  if (isRunningFor(task, request)) {
    // This call already started an attempt, but the reply was lost, so the function never ran. Replace that attempt
    // with this one.
    discountAttempt(task);
  } else if (compareAttempts(attempt, task.latest) <= 0) {
    return { state: "stale" };
  } else if (task.state === "running") {
    // The previous attempt crashed, so there's no error to share.
    task.state = "abandoned";
    task.error = null;
  }
  startAttempt(task, attempt, step.now);
  task.begunBy = request.id;
  saveTask(step, task, runningKeepMs(request));
  return { state: "began", now: step.now, attempt: task.attempts, interrupted: task.wasInterrupted };
}

export function finishAndRelease(
  step: Step,
  request: OnceFinishRequest,
  lease: Claim & { readonly name: string; readonly fence: number },
): ReleasedWith<FinishReply["state"]> {
  const task = findTask(step, request.task) ?? newTask(request.task);
  const outcome = { ...request, fence: lease.fence, round: 1 };
  // Attempts only start under this lock, so if it's still held, no later attempt has started.
  const lock = findLock(step, lease.name);
  const isHeld = lock !== undefined && findOwnLease(lock, lease)?.fence === lease.fence;
  const status = isHeld ? "new" : classifyOutcome(task, outcome);
  if (status === "new" && outcome.state !== "withdrawn") {
    task.attempts = request.attempt;
    recordOutcome(step, task, { ...outcome, state: outcome.state }, request.endedAt);
  }
  const wasHeld = release(step, lease.name, lease);
  notifyWaiters(step, request.task);
  return { wasHeld, work: status === "stale" ? "stale" : "recorded" };
}

/** Cancels any attempt started by a call that got no reply. */
export function withdrawStart(step: Step, call: OnceCallId): void {
  const task = findTask(step, call.task);
  if (task && isRunningFor(task, call)) discountAttempt(task);
}
