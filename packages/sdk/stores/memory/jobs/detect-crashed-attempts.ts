import { chooseLockName } from "../../../runs/commands/redis-key-names.ts";
import type { CommandContext } from "../database/database.ts";
import { runId, type TaskState } from "./task-state.ts";

// A killed process records no outcome. The only sign that its attempt is over is that the attempt no longer holds its
// lock, which may be in another store. A command therefore reports the running attempts that it encounters. The caller
// inspects their locks, and resends the command if any of those attempts lost its lease.

/** Whether an attempt recorded as running is actually over. */
export type AttemptEndedCheck = (task: TaskState) => boolean;

export interface RunningAttempt {
  readonly id: string;
  readonly lock: string;
  readonly fence: number;
  readonly ageMs: number;
}

export interface ReplyWithRunningAttempts<T> {
  readonly answer: T;
  /** The attempts that `answer` assumes are running. */
  readonly running: readonly RunningAttempt[];
}

/** `lostAttemptIds` lists the IDs of attempts known to have lost their lease. */
export function readWithRunningAttempts<T>(
  { now }: CommandContext,
  lostAttemptIds: readonly string[],
  runReadCommand: (isAttemptOver: AttemptEndedCheck) => T,
): ReplyWithRunningAttempts<T> {
  const runningAttempts: RunningAttempt[] = [];
  const reply = runReadCommand((task) => {
    const lock = chooseLockName(task.id, task.lock);
    const id = `${runId(task.latest)} ${lock}`;
    if (now >= task.deadline || lostAttemptIds.includes(id)) return true;
    runningAttempts.push({ id, lock, fence: task.latest.fence, ageMs: now - (task.startedAt ?? 0) });
    return false;
  });
  return { answer: reply, running: runningAttempts };
}
