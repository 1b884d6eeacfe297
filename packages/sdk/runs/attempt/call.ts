import { withLock } from "../../core/errors.ts";
import type { TaskContext } from "../context.ts";
import type { Plan } from "./plan.ts";

type Work<Run, T> = (run: Run) => T | Promise<T>;

/**
 * Runs a call of a task. The plan that `call` gets has a `signal` that also aborts when the client is closed. The errors
 * of the call get the task's lock, and those of the function stay as they are.
 */
export async function runCall<Planned extends Plan, Run, T, Result>(
  { open }: Pick<TaskContext, "open">,
  given: Planned,
  fn: Work<Run, T>,
  call: (plan: Planned, fn: Work<Run, T>) => Promise<Result>,
): Promise<Result> {
  const ownErrors = new Set<unknown>();
  async function work(run: Run): Promise<T> {
    try {
      return await fn(run);
    } catch (error) {
      ownErrors.add(error);
      throw error;
    }
  }
  return await open.closing.run(given, async (plan) => {
    const end = open.begin();
    try {
      return await call(plan, work);
    } catch (error) {
      throw ownErrors.has(error) ? error : withLock(error, [plan.lockName], plan);
    } finally {
      end();
    }
  });
}
