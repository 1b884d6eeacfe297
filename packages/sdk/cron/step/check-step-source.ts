import { startRetryWindow } from "../../runs/attempt/retry-window.ts";
import { TASK_LIMITS } from "../../runs/limits-and-validation.ts";
import type { Run } from "../job/handle-delivery.ts";
import { RUN_SOURCE, rejectOtherSource } from "../job/run-source.ts";
import type { StepScope } from "../job/step-scope.ts";

/**
 * An occurrence's steps belong to the source that attempted it first. Otherwise, production could retry an occurrence
 * that failed in staging, and skip the steps that staging had finished.
 *
 * @throws HoldfastError `kind-mismatch` if another source made the first attempt.
 */
export async function checkStepSource({ context, plan }: StepScope, run: Run): Promise<void> {
  const source = plan[RUN_SOURCE];
  if (!source || run.attempt === 1) return;
  const retryOptions = startRetryWindow(context.clock, plan);
  const { runs } = await context.commands.history(
    { job: run.job, limit: TASK_LIMITS.runs.max },
    { ...retryOptions(), signal: run.signal },
  );
  const attempts = runs.filter(
    ({ occurrence, state }) => occurrence === run.occurrence && state !== "skipped",
  );
  rejectOtherSource(context, run, source, attempts.at(-1)?.metadata);
}
