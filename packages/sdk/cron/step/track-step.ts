import { findThrownSuccess } from "../../runs/results/detect-failure.ts";
import type { StepScope } from "../job/step-scope.ts";

/** Makes the run wait for a step, and notes the step's failure. Returns the promise to give to the job. */
export function trackStep<T>(scope: StepScope, result: Promise<T>): Promise<T> {
  let isHandled = false;
  // `finally` settles a few microtasks after the job resumes, which gives the job time to start its next step.
  const settled: Promise<unknown> = result
    .catch((error: unknown) => {
      if (!findThrownSuccess(error)) scope.stepFailures.push({ error, isHandled: () => isHandled });
    })
    .finally(() => scope.runningSteps.delete(settled));
  scope.runningSteps.add(settled);
  return watchForErrorHandler(result, () => {
    isHandled = true;
  });
}

/**
 * Returns a promise that settles as `promise` does, and calls `onHandled` when it, or a promise chained to it, is
 * awaited or gets a rejection handler. Until then, no code can have seen its error.
 */
function watchForErrorHandler<T>(promise: Promise<T>, onHandled: () => void): Promise<T> {
  // `await` bypasses `then` on a plain promise, but not on a subclass. Some apps replace the global `Promise` with
  // one that can't be subclassed.
  class WatchedPromise<Value> extends (promise.constructor as PromiseConstructor)<Value> {
    // biome-ignore lint/suspicious/noThenProperty: this is a promise.
    override then<Fulfilled = Value, Rejected = never>(
      onFulfilled?: ((value: Value) => Fulfilled | PromiseLike<Fulfilled>) | null,
      onRejected?: ((error: unknown) => Rejected | PromiseLike<Rejected>) | null,
    ): Promise<Fulfilled | Rejected> {
      if (onRejected) onHandled();
      return super.then(onFulfilled, onRejected);
    }
  }
  return new WatchedPromise((resolve, reject) => promise.then(resolve, reject));
}
