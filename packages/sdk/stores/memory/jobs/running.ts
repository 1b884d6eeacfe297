import { chooseLockName } from "../../../runs/commands/keys.ts";
import type { Step } from "../database/database.ts";
import { runId, type TaskState } from "./task.ts";

// A killed process records no outcome. Only its lock, which may be in another store, shows that the attempt is over.
// Commands therefore list the running attempts they encounter. The caller inspects their locks and resends the command
// if any were lost.

/** Whether an attempt recorded as running is actually over. */
export type HasEnded = (task: TaskState) => boolean;

export interface RunningAttempt {
  readonly id: string;
  readonly lock: string;
  readonly fence: number;
  readonly ageMs: number;
}

export interface Reading<Answer> {
  readonly answer: Answer;
  /** The attempts that `answer` assumes are running. */
  readonly running: readonly RunningAttempt[];
}

/** `lost` lists the IDs of attempts known to have lost their lease. */
export function readRunning<Answer>(
  { now }: Step,
  lost: readonly string[],
  read: (hasEnded: HasEnded) => Answer,
): Reading<Answer> {
  const running: RunningAttempt[] = [];
  const reply = read((task) => {
    const lock = chooseLockName(task.id, task.lock);
    const id = `${runId(task.latest)} ${lock}`;
    if (now >= task.deadline || lost.includes(id)) return true;
    running.push({ id, lock, fence: task.latest.fence, ageMs: now - (task.startedAt ?? 0) });
    return false;
  });
  return { answer: reply, running };
}
