import type { Context, Next } from "hono";
import { withResolvers } from "../../../runs/with-resolvers.ts";
import {
  type Head,
  isHttpException,
  isSameResponse,
  noteError,
  noteResponse,
  type StepRun,
} from "./step-run.ts";
import { observeLaterSteps } from "./steps.ts";

// Follows the work behind `idempotency` or `lockRoute` to its end, and finds the handler's own response.
//
// Read on in this order: steps.ts, step-run.ts. The other files matter only once a timeout has answered.

/** The work behind a middleware: the handler, and the middleware in between. */
export interface Handling {
  /** Settles like `next()`. */
  readonly returned: Promise<void>;
  /** Resolves if `next()` has settled while the work goes on: a middleware in between has answered early. */
  readonly answeredEarly: Promise<void>;
  /** Resolves when all of the work has ended. */
  readonly ended: Promise<HandlingEnd>;
}

export interface HandlingEnd {
  /** The response of the innermost step that ran, or what `onError` made of its error. `undefined`: not known. */
  readonly ownResponse: Response | undefined;
  /** Status and headers with which that step itself has reported a failure, if it has. */
  readonly ownFailure: Head | undefined;
  /** What that step has thrown. */
  readonly error: unknown;
  /** Whether the caller got another response, such as that of a timeout. `c.res` must then be left alone. */
  readonly isOvertaken: boolean;
  /** Whether `next()` has rejected, so that `c.res` is not the response yet. */
  readonly hasRejected: boolean;
  /**
   * Whether the handler may still be running. A combined step may contain both a timeout and the handler, so if that step
   * throws an `HTTPException`, the timeout may have thrown it.
   */
  readonly mayStillRun: boolean;
  /** Whether the handler has returned, and its response is not known. The body can be followed only if that response is sent. */
  readonly isResponseHidden: boolean;
}

/** Calls `next`, and follows the steps behind it to their end. */
export function startHandling(c: Context, next: Next): Handling {
  const ended = withResolvers<HandlingEnd>();
  const answeredEarly = withResolvers();
  /** Any other error in `c.error` is that of a middleware in front, which has replaced the response. */
  const errorsBehind = new Set<unknown>([undefined, c.error]);
  /** Steps that run, and calls of `next` that have not settled. */
  let openCalls = 0;
  let isAnsweredEarly = false;
  let hasRejected = false;

  // Until a later step begins, only what is combined with this middleware runs. If none follows, that is the handler.
  let innermost = observeLaterSteps(c, { open, isAnsweredEarly: () => isAnsweredEarly });
  const first = innermost;

  function open(run?: StepRun): () => void {
    innermost = run ?? innermost;
    openCalls++;
    return () => {
      if (run?.thrown) errorsBehind.add(run.thrown.error);
      // No response has been given yet, so none was replaced.
      else if (run && !c.finalized) errorsBehind.add(c.error);
      closeCall();
    };
  }

  /** Whether `onError` has answered in place of this response, for a timeout in front. */
  function isReplaced(response: Response | undefined): boolean {
    // Hono 5 wraps what is not an Error.
    if (errorsBehind.has(c.error) || errorsBehind.has(c.error?.cause ?? c.error)) return false;
    // A step may have assigned `c.error` itself.
    return c.finalized && !(response && isSameResponse(response, c.res));
  }

  function closeCall(): void {
    openCalls--;
    if (openCalls > 0) return;
    const { response, failure, isLast, isLate, isCombined, thrown } = innermost;
    ended.resolve({
      ownResponse: response,
      ownFailure: failure,
      error: thrown?.error,
      isOvertaken: isAnsweredEarly || isLate || isReplaced(response),
      hasRejected,
      mayStillRun: isCombined && isHttpException(thrown?.error),
      isResponseHidden: isLast && !response && !thrown,
    });
  }

  async function callNext(): Promise<void> {
    openCalls++;
    try {
      await next();
      // The response of a handler that is combined with this middleware cannot be told from that of others.
      if (innermost === first && !first.isLast && c.finalized) noteResponse(c, first, c.res);
    } catch (error) {
      hasRejected = true;
      if (innermost === first) noteError(c, first, error);
      throw error;
    } finally {
      isAnsweredEarly = openCalls > 1;
      if (isAnsweredEarly) answeredEarly.resolve();
      closeCall();
    }
  }

  const returned = callNext();
  returned.catch(() => {});
  return { returned, answeredEarly: answeredEarly.promise, ended: ended.promise };
}
