import { withLockNames } from "../../core/errors.ts";
import type { TaskContext } from "../context.ts";
import type { Plan } from "./plan.ts";

type RunCallback<Run, T> = (run: Run) => T | Promise<T>;

/**
 * Runs a task call with a plan whose `signal` also aborts when the client closes. Errors from the call are tagged with
 * the task's lock; errors from `fn` are left unchanged.
 */
export async function runCall<TaskPlan extends Plan, Run, T, Result>(
  { open }: Pick<TaskContext, "open">,
  basePlan: TaskPlan,
  fn: RunCallback<Run, T>,
  call: (plan: TaskPlan, fn: RunCallback<Run, T>) => Promise<Result>,
): Promise<Result> {
  const fnErrors = new Set<unknown>();
  async function trackedFn(run: Run): Promise<T> {
    try {
      return await fn(run);
    } catch (error) {
      fnErrors.add(error);
      throw error;
    }
  }
  return await open.closing.run(basePlan, async (plan) => {
    const markDone = open.begin();
    try {
      return await call(plan, trackedFn);
    } catch (error) {
      throw fnErrors.has(error) ? error : withLockNames(error, [plan.lockName], plan);
    } finally {
      markDone();
    }
  });
}
