import type { Context, Next } from "hono";
import { copyErrorResponse, onResponse } from "./context-writes.ts";
import { isErrorUnanswered, isStatusOfError } from "./late-status.ts";

// Hono wraps each step of a mounted app that has its own `onError`. The wrapper answers the step's error, and drops the
// step's response if the context has one already, as after a timeout. Nothing else refers to that response. So the
// wrapper gets a view of the context, which has no response until the step gives its own or calls `next`.

/** What a mounted step has done. */
export interface MountedEnd {
  /** Its response, or what its `onError` made of its error. */
  response?: Response;
  /** Whether another response was given before that one. */
  isLate: boolean;
  /** Whether it responded while `onError` was still answering the error of another step, such as a timeout. */
  isDuringOtherError?: boolean;
  hasStatusOfOtherError?: boolean;
  thrown?: { readonly error: unknown };
}

const viewed = new WeakMap<object, Context>();

/** Returns the request's context, also for a view of it. */
export function realContext<C extends object>(c: C): C {
  return (viewed.get(c) as C | undefined) ?? c;
}

/** Calls Hono's wrapper, and writes what the step has done into `end`. */
export async function runMounted(
  c: Context,
  wrapper: (c: Context, next: Next) => unknown,
  next: Next,
  end: MountedEnd,
): Promise<unknown> {
  let hasPassedOn = false;
  let isOwnResponse = false;
  const isOvertaken = () => c.finalized && !isOwnResponse && !hasPassedOn;
  const lateResponse = () => (end.isLate && isOvertaken() ? end.response : undefined);

  function respond(response: Response): void {
    end.isLate = isOvertaken();
    end.response = response;
    end.isDuringOtherError = !end.thrown && isErrorUnanswered(c);
    end.hasStatusOfOtherError = !end.thrown && isStatusOfError(c, response.status);
    if (!end.isLate) {
      c.res = response;
      isOwnResponse = true;
    } else if (end.thrown) {
      // In Hono, the response to an error replaces any other.
      end.response = copyErrorResponse(response);
      c.res = response;
    }
  }

  const view = new Proxy(c, {
    get(_, key) {
      if (key === "finalized" && isOvertaken()) return lateResponse() !== undefined;
      return (key === "res" && lateResponse()) || Reflect.get(c, key);
    },
    set(_, key, value) {
      if (key === "error") end.thrown = { error: value };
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
