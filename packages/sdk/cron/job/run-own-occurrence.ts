import { hasCode } from "../../core/errors.ts";
import type { TaskRunResult } from "../../runs/attempt/task-plan.ts";
import type { JobHistory } from "../../runs/commands/task-commands.ts";
import { isExtraRun } from "../schedule/occurrence.ts";
import type { Delivery, StartHooks } from "./delivery.ts";
import { checkOmittedOncePer } from "./once-per/check-omitted-option.ts";
import { readHistoryBeforeStart, StartWithdrawn, withdrawIfSucceeded } from "./once-per/withdraw-start.ts";
import { type ParsedRunOptions, replanCollidingRun } from "./parse-run-options.ts";
import { reportMissedRuns } from "./report-missed-runs.ts";

/** Implements an ordinary call, which delivers the occurrence that it names or is scheduled for. */
export async function runOwnOccurrence<T>(
  delivery: Delivery<T>,
  run: ParsedRunOptions,
): Promise<[ParsedRunOptions, TaskRunResult<T>]> {
  try {
    return [run, await deliver(delivery, run)];
  } catch (error) {
    // A fingerprint mismatch means another trigger or expression claimed this occurrence. The job's errors are returned
    // as a `TaskRunResult`, so they don't reach here.
    if (run.fingerprint === "" || !hasCode(error, "kind-mismatch")) throw error;
    const collidingRun = replanCollidingRun(delivery.options, run, delivery.nowEpochMs);
    return [collidingRun, await deliver(delivery, collidingRun)];
  }
}

/**
 * Executes the run, unless that would give a job with `oncePer` a second run in a period. The reply to the start says
 * whether the job has the option, so other jobs pay nothing for this check.
 */
async function deliver<T>(delivery: Delivery<T>, run: ParsedRunOptions): Promise<TaskRunResult<T>> {
  let history: JobHistory | undefined;
  const hooks: StartHooks = {
    async confirmStart(periodCheck) {
      if (!periodCheck || isExtraRun(run.task.occurrence)) return;
      history = await readHistoryBeforeStart(delivery, run.task);
      const ownRun = checkOmittedOncePer(history, run, periodCheck);
      withdrawIfSucceeded(ownRun?.latest, run, periodCheck, history.now);
    },
    onFirstAttempt: (attempt, previousAt) =>
      reportMissedRuns(delivery.context, run, attempt, previousAt, history),
  };
  try {
    return await delivery.execute(run, hooks);
  } catch (error) {
    if (error instanceof StartWithdrawn && error.result) return error.result;
    throw error;
  }
}
