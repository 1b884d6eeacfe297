import { withLockNames } from "../../core/errors.ts";
import type { TaskContext } from "../client-context.ts";
import type { TaskPlan } from "./task-plan.ts";

type RunCallback<Run, T> = (run: Run) => T | Promise<T>;

/**
 * Runs a task call with a plan whose `signal` also aborts when the client closes. Errors from the call are tagged with
 * the task's lock; errors from `fn` are left unchanged.
 */
export async function runTaskCall<CallPlan extends TaskPlan, Run, T, Result>(
  { open }: Pick<TaskContext, "open">,
  basePlan: CallPlan,
  fn: RunCallback<Run, T>,
  executeCall: (taskPlan: CallPlan, fn: RunCallback<Run, T>) => Promise<Result>,
): Promise<Result> {
  const callbackErrors = new Set<unknown>();
  async function trackedCallback(run: Run): Promise<T> {
    try {
      return await fn(run);
    } catch (error) {
      callbackErrors.add(error);
      throw error;
    }
  }
  return await open.closing.run(basePlan, async (taskPlan) => {
    const markCallDone = open.begin();
    try {
      return await executeCall(taskPlan, trackedCallback);
    } catch (error) {
      throw callbackErrors.has(error) ? error : withLockNames(error, [taskPlan.lockName], taskPlan);
    } finally {
      markCallDone();
    }
  });
}
