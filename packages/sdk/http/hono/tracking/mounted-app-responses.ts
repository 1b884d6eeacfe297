import type { Context, Next } from "hono";
import { copyErrorResponse, onResponse } from "./intercept-context-writes.ts";
import { recordMountedResponse, type StepRun } from "./record-middleware-result.ts";

// If a mounted app has its own `onError`, Hono wraps each of that app's steps to handle their errors. The wrapper drops
// a step's response if the context already has one, such as after a timeout, and nothing else references the dropped
// response. To capture it, this module passes the wrapper a view of the context. The view appears to have no response
// until the step sets one or calls `next`.

const contextsByView = new WeakMap<object, Context>();

export function unwrapContext<C extends object>(c: C): C {
  return (contextsByView.get(c) as C | undefined) ?? c;
}

export async function runMountedStep(
  c: Context,
  wrappedStep: (c: Context, next: Next) => unknown,
  next: Next,
  run: StepRun,
): Promise<unknown> {
  let hasCalledNext = false;
  let isResponseFromStep = false;
  const hasOtherStepResponded = () => c.finalized && !isResponseFromStep && !hasCalledNext;
  const lateResponse = () => (run.isLateResponse && hasOtherStepResponded() ? run.response : undefined);

  function respond(response: Response): void {
    run.isLateResponse = hasOtherStepResponded();
    recordMountedResponse(c, run, response);
    if (!run.isLateResponse) {
      c.res = response;
      isResponseFromStep = true;
    } else if (run.thrown) {
      // Another step has already responded, but set `c.res` anyway, because Hono lets an error response replace an
      // existing response.
      run.response = copyErrorResponse(response);
      c.res = response;
    }
  }

  const contextView = new Proxy(c, {
    get(_, key) {
      if (key === "finalized" && hasOtherStepResponded()) return lateResponse() !== undefined;
      return (key === "res" && lateResponse()) || Reflect.get(c, key);
    },
    set(_, key, value) {
      if (key === "error") run.thrown = { error: value };
      // `c.res = undefined` sets `c.finalized`. Record that this step did it, or it would look like another step
      // responded.
      if (key === "res" && !value && !hasOtherStepResponded()) isResponseFromStep = true;
      if (key !== "res" || !value) return Reflect.set(c, key, value);
      respond(value);
      return true;
    },
  });
  contextsByView.set(contextView, c);
  const unsubscribe = onResponse(c, () => {
    isResponseFromStep = false;
  });
  try {
    return await wrappedStep(contextView, () => {
      hasCalledNext = true;
      return next();
    });
  } finally {
    unsubscribe();
  }
}
