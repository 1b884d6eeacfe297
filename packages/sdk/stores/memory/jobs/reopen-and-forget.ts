import type { StoreForgetRequest } from "../../../runs/commands/forget-crashed-key.ts";
import type { Reopened, Task } from "../../../runs/commands/task-commands.ts";
import type { CommandContext } from "../database/database.ts";
import type { AttemptEndedCheck } from "./detect-crashed-attempts.ts";
import { recordRunOutcome } from "./run-history.ts";
import { findTask, runId } from "./task-state.ts";

const MAX_TRACKED_CALLS = 16;

export function reopen(
  context: CommandContext,
  taskId: Task,
  force: boolean,
  isAttemptOver: AttemptEndedCheck,
  id: string,
): Reopened {
  const task = findTask(context, taskId);
  if (!task) return "unknown";
  // A resent request must not reopen the rerun that its first copy allowed.
  if (task.forgottenBy.includes(id)) return "reopened";
  if (task.state === "succeeded" && !force) return "succeeded";
  if (task.state === "running") {
    if (!isAttemptOver(task)) return "running";
    recordRunOutcome(context, taskId, runId(task.latest), { state: "abandoned", endedAt: context.now });
  }
  // If the task succeeded, increment the round so that a duplicate report of that success can't mark it as succeeded
  // again. Otherwise, keep the round so that the latest attempt can still report a success.
  if (task.state === "succeeded") task.latest = { ...task.latest, round: task.latest.round + 1 };
  task.forgottenBy = [id, ...task.forgottenBy].slice(0, MAX_TRACKED_CALLS);
  task.wasInterrupted ||= task.state === "running" || task.state === "abandoned";
  Object.assign(task, { state: "idle", attempts: 0, result: null });
  return "reopened";
}

/** Clears a `once` key. Returns false if it's running or its result doesn't match `fence`. */
export function forget(context: CommandContext, { once, id, fence, lostFence }: StoreForgetRequest): boolean {
  const task = findTask(context, { once });
  // `forgottenBy` detects a retry of this call, which must not delete a result stored since the first try.
  if (!task || task.state === "idle" || task.forgottenBy.includes(id)) return true;
  if (task.state === "running" && context.now < task.deadline && task.latest.fence !== lostFence)
    return false;
  if (fence !== undefined && task.latest.fence !== fence) return false;
  task.forgottenBy = [id, ...task.forgottenBy].slice(0, MAX_TRACKED_CALLS);
  // Incrementing the round makes the cleared attempt's delayed requests stale.
  task.latest = { ...task.latest, round: task.latest.round + 1 };
  Object.assign(task, { state: "idle", attempts: 0, wasInterrupted: false, fingerprint: "" });
  Object.assign(task, { result: null, resultTypes: undefined, error: null });
  return true;
}
