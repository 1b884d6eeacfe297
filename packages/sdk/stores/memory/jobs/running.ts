import { chooseLockName } from "../../../runs/commands/keys.ts";
import type { Step } from "../database/database.ts";
import { runId, type TaskState } from "./task.ts";

// A killed process records no end. Only its lock shows that its attempt is over, and that lock may be in another store.
// So a command that meets running attempts names them. Its caller inspects their locks, and asks again if one is lost.

/** Whether an attempt that is recorded as running is over. */
export type HasEnded = (task: TaskState) => boolean;

export interface RunningAttempt {
  readonly id: string;
  readonly lock: string;
  readonly fence: number;
  readonly ageMs: number;
}

export interface Reading<Answer> {
  readonly answer: Answer;
  /** The attempts that the answer takes for running. */
  readonly running: readonly RunningAttempt[];
}

/** `lost`: the ids of the attempts that are known to have lost their lease. */
export function readRunning<Answer>(
  { now }: Step,
  lost: readonly string[],
  read: (hasEnded: HasEnded) => Answer,
): Reading<Answer> {
  const running: RunningAttempt[] = [];
  const answer = read((task) => {
    const lock = chooseLockName(task.id, task.lock);
    const id = `${runId(task.latest)} ${lock}`;
    if (now >= task.deadline || lost.includes(id)) return true;
    running.push({ id, lock, fence: task.latest.fence, ageMs: now - (task.startedAt ?? 0) });
    return false;
  });
  return { answer, running };
}
