import { withLock } from "../../core/errors.ts";
import type { TaskContext } from "../context.ts";
import type { Plan } from "./plan.ts";

type Work<Run, T> = (run: Run) => T | Promise<T>;

/**
 * Runs a task call with a plan whose `signal` also aborts when the client closes. Errors from the call are tagged with
 * the task's lock; errors from `fn` are left unchanged.
 */
export async function runCall<Planned extends Plan, Run, T, Result>(
  { open }: Pick<TaskContext, "open">,
  basePlan: Planned,
  fn: Work<Run, T>,
  call: (plan: Planned, fn: Work<Run, T>) => Promise<Result>,
): Promise<Result> {
  const fnErrors = new Set<unknown>();
  async function work(run: Run): Promise<T> {
    try {
      return await fn(run);
    } catch (error) {
      fnErrors.add(error);
      throw error;
    }
  }
  return await open.closing.run(basePlan, async (plan) => {
    const end = open.begin();
    try {
      return await call(plan, work);
    } catch (error) {
      throw fnErrors.has(error) ? error : withLock(error, [plan.lockName], plan);
    } finally {
      end();
    }
  });
}
