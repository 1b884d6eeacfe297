import type { Context, Next } from "hono";
import { copyErrorResponse, onResponse } from "./intercept-context-writes.ts";
import { recordMountedResponse, type StepRun } from "./record-middleware-result.ts";

// If a mounted app has its own `onError`, Hono wraps each of that app's steps to handle their errors. The wrapper drops
// a step's response if the context already has one, such as after a timeout, and nothing else references the dropped
// response. To capture it, this module passes the wrapper a view of the context. The view appears to have no response
// until the step sets one or calls `next`.

const contextsByProxy = new WeakMap<object, Context>();

export function unwrapContext<C extends object>(c: C): C {
  return (contextsByProxy.get(c) as C | undefined) ?? c;
}

export async function runMountedStep(
  c: Context,
  wrappedStep: (c: Context, next: Next) => unknown,
  next: Next,
  stepRun: StepRun,
): Promise<unknown> {
  let hasCalledNext = false;
  let isOwnResponse = false;
  const hasOtherStepResponded = () => c.finalized && !isOwnResponse && !hasCalledNext;
  const getPreemptedResponse = () =>
    stepRun.isLateResponse && hasOtherStepResponded() ? stepRun.response : undefined;

  function respond(response: Response): void {
    stepRun.isLateResponse = hasOtherStepResponded();
    recordMountedResponse(c, stepRun, response);
    if (!stepRun.isLateResponse) {
      c.res = response;
      isOwnResponse = true;
    } else if (stepRun.thrown) {
      // Another step has already responded, but set `c.res` anyway, because Hono lets an error response replace an
      // existing response.
      stepRun.response = copyErrorResponse(response);
      c.res = response;
    }
  }

  const contextProxy = new Proxy(c, {
    get(_, key) {
      if (key === "finalized" && hasOtherStepResponded()) return getPreemptedResponse() !== undefined;
      return (key === "res" && getPreemptedResponse()) || Reflect.get(c, key);
    },
    set(_, key, value) {
      if (key === "error") stepRun.thrown = { error: value };
      // `c.res = undefined` sets `c.finalized`. Record that this step did it, or it would look like another step
      // responded.
      if (key === "res" && !value && !hasOtherStepResponded()) isOwnResponse = true;
      if (key !== "res" || !value) return Reflect.set(c, key, value);
      respond(value);
      return true;
    },
  });
  contextsByProxy.set(contextProxy, c);
  const unsubscribe = onResponse(c, () => {
    isOwnResponse = false;
  });
  try {
    return await wrappedStep(contextProxy, () => {
      hasCalledNext = true;
      return next();
    });
  } finally {
    unsubscribe();
  }
}
