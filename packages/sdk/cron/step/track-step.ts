import { invalid } from "../../core/errors.ts";
import { findThrownSuccess } from "../../runs/results/detect-failure.ts";
import type { StepScope, StepTry } from "../job/step-scope.ts";

/** A running step takes about 30 kB, and a Worker has 128 MB. */
const MAX_PARALLEL_STEPS = 2000;

/** Starts a step. The run then waits for it, and fails unless it or a later try of it finishes. */
export function trackStep<T>(scope: StepScope, name: string, start: () => Promise<T>): Promise<T> {
  // Nothing else can report this, so it's the only step error that can be an unhandled rejection.
  if (scope.hasEnded) return Promise.reject(lateStepError(name));
  const stepTry: StepTry = { name, state: "running" };
  // Otherwise, a loop that reuses a name would skip every item after the first.
  const isNameTaken = (scope.steps.get(name)?.state ?? "failed") !== "failed";
  scope.steps.set(isNameTaken ? stepTry : name, stepTry);
  const result = (async () => {
    if (isNameTaken) throw reusedNameError(name);
    if (scope.parallelCount >= MAX_PARALLEL_STEPS) throw tooManyStepsError();
    scope.parallelCount++;
    try {
      return await start();
    } finally {
      scope.parallelCount--;
    }
  })();
  const settled: Promise<unknown> = result
    .then(
      () => Object.assign(stepTry, { state: "finished" }),
      (error: unknown) =>
        Object.assign(stepTry, { state: findThrownSuccess(error) ? "finished" : "failed", error }),
    )
    // This settles a few microtasks after the job resumes, which gives the job time to start its next step.
    .finally(() => scope.runningSteps.delete(settled));
  scope.runningSteps.add(settled);
  return result;
}

function lateStepError(name: string): Error {
  return invalid(
    `the step ${JSON.stringify(name)} was called after its run had ended, so it didn't start. Await all of the job's ` +
      "work, and use Promise.allSettled if one part can fail before the others.",
  );
}

function reusedNameError(name: string): Error {
  return invalid(
    `this run already has a step named ${JSON.stringify(name)}. In a loop over items, add the item's ID to the ` +
      "name. To retry, keep the name, and either retry one step after it has failed or set the job's backoff option.",
  );
}

function tooManyStepsError(): Error {
  return invalid(
    `a run can have at most ${MAX_PARALLEL_STEPS} steps in progress. Start them in batches, and await each batch.`,
  );
}
