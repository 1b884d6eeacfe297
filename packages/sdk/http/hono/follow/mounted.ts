import type { Context, Next } from "hono";
import { copyErrorResponse, onResponse } from "./context-writes.ts";
import { noteMountedResponse, type StepRun } from "./step-run.ts";

// Hono wraps each step of a mounted app that has its own `onError`. The wrapper answers the step's error, and drops the
// step's response if the context has one already, as after a timeout. Nothing else refers to that response. So the
// wrapper gets a view of the context, which has no response until the step gives its own or calls `next`.

const viewed = new WeakMap<object, Context>();

/** Returns the request's context, also for a view of it. */
export function realContext<C extends object>(c: C): C {
  return (viewed.get(c) as C | undefined) ?? c;
}

/** Calls Hono's wrapper, and writes what the step has done into `run`. */
export async function runMounted(
  c: Context,
  wrapper: (c: Context, next: Next) => unknown,
  next: Next,
  run: StepRun,
): Promise<unknown> {
  let hasPassedOn = false;
  let isOwnResponse = false;
  const isOvertaken = () => c.finalized && !isOwnResponse && !hasPassedOn;
  const lateResponse = () => (run.isLate && isOvertaken() ? run.response : undefined);

  function respond(response: Response): void {
    run.isLate = isOvertaken();
    noteMountedResponse(c, run, response);
    if (!run.isLate) {
      c.res = response;
      isOwnResponse = true;
    } else if (run.thrown) {
      // In Hono, the response to an error replaces any other.
      run.response = copyErrorResponse(response);
      c.res = response;
    }
  }

  const view = new Proxy(c, {
    get(_, key) {
      if (key === "finalized" && isOvertaken()) return lateResponse() !== undefined;
      return (key === "res" && lateResponse()) || Reflect.get(c, key);
    },
    set(_, key, value) {
      if (key === "error") run.thrown = { error: value };
      // `c.res = undefined` finalizes the context, which must not look like the response of another step.
      if (key === "res" && !value && !isOvertaken()) isOwnResponse = true;
      if (key !== "res" || !value) return Reflect.set(c, key, value);
      respond(value);
      return true;
    },
  });
  viewed.set(view, c);
  const stop = onResponse(c, () => {
    isOwnResponse = false;
  });
  try {
    return await wrapper(view, () => {
      hasPassedOn = true;
      return next();
    });
  } finally {
    stop();
  }
}
