import { withLock } from "../../core/errors.ts";
import type { Plan } from "./plan.ts";

type Work<Run, T> = (run: Run) => T | Promise<T>;

/** Runs a call of a task, and adds the task's lock to its errors. Those of the function stay as they are. */
export async function withNamedErrors<Run, T, Result>(
  { lockName, signal }: Pick<Plan, "lockName" | "signal">,
  fn: Work<Run, T>,
  call: (fn: Work<Run, T>) => Promise<Result>,
): Promise<Result> {
  const ownErrors = new Set<unknown>();
  try {
    return await call(async (run) => {
      try {
        return await fn(run);
      } catch (error) {
        ownErrors.add(error);
        throw error;
      }
    });
  } catch (error) {
    throw ownErrors.has(error) ? error : withLock(error, [lockName], { signal });
  }
}
