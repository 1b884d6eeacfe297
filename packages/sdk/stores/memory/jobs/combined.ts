import type { AcquireMode } from "../../../core/commands/lease-commands.ts";
import type { AcquiredWith } from "../../../core/commands/piggyback.ts";
import type { Claim } from "../../../core/commands/target.ts";
import type { FinishedWithRelease } from "../../../runs/commands/combined-commands.ts";
import type { ArrivalRequest, JobCall } from "../../../runs/commands/combined-job-commands.ts";
import type { BeginReply, FinishAsk } from "../../../runs/commands/task-commands.ts";
import type { Step } from "../database/database.ts";
import { acquire } from "../lock/acquire.ts";
import { release } from "../lock/leases.ts";
import type { Request } from "../lock/lock.ts";
import { begin } from "./begin.ts";
import { finish, withdraw } from "./finish.ts";
import {
  findTask,
  hasOtherFingerprint,
  isRunningFor,
  keepTask,
  newTask,
  runningKeepMs,
  type TaskState,
} from "./task.ts";

// Runs a job in two requests: the start is piggybacked on the acquire, and the finish on the release.

const MAX_CALLS = 16;

export function acquireAndBeginJob(
  step: Step,
  { wouldQueue, ...delivery }: ArrivalRequest,
  request: Request,
  mode: AcquireMode,
  maxWaiters: number,
): AcquiredWith<BeginReply> {
  const known = findTask(step, delivery.task);
  if (known && !hasOtherFingerprint(known, delivery.fingerprint) && isOver(known, delivery))
    return { lock: "skipped", work: { state: "stale", now: step.now } };

  const ask = { ...delivery, fence: 0, round: 1, held: false };
  const lockAtLeastForMs = wouldQueue ? ask.lockAtLeastForMs : 0;
  const reply = begin(step, { ...ask, ends: { running: false, busy: false }, lockAtLeastForMs });
  if (reply.state !== "running" && reply.state !== "busy") return { lock: "skipped", work: reply };

  const lock = acquire(step, request, mode, maxWaiters);
  if (lock.status !== "granted") return { lock, work: reply };
  const work = begin(step, { ...ask, fence: lock.fence });
  const task = findTask(step, ask.task);
  if (task && work.state === "began") {
    task.begunBy = ask.id;
    recordCall(task, ask);
  }
  return { lock, work };
}

export function finishAndReleaseJob(
  step: Step,
  request: FinishAsk,
  lease: Claim & { readonly name: string },
): FinishedWithRelease {
  const { state } = finish(step, request);
  return { wasHeld: release(step, lease.name, lease), work: state };
}

/**
 * Cancels any attempt that this call started. Used when the call got no reply to its start request. If that request is
 * still in flight, it will be rejected as stale.
 */
export function withdrawJobStart(step: Step, call: JobCall): void {
  const task = findTask(step, call.task) ?? newTask(call.task);
  if (isRunningFor(task, call)) {
    withdraw(step, task, { ...call, ...task.latest });
  } else if (task.state !== "succeeded" && !isOver(task, call)) {
    recordCall(task, call);
    keepTask(step, task, runningKeepMs(call));
  }
}

function recordCall(task: TaskState, { id }: JobCall): void {
  const { calls = [] } = task;
  if (!calls.includes(id)) task.calls = [id, ...calls].slice(0, MAX_CALLS);
}

/**
 * Whether the call gave up or its attempt ended. If so, its delayed requests must be rejected, or they would start an
 * attempt that nobody runs.
 */
function isOver(task: TaskState, call: JobCall): boolean {
  return (task.calls?.includes(call.id) ?? false) && !isRunningFor(task, call);
}
