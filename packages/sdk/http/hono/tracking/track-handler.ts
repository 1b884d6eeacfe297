import type { Context, Next } from "hono";
import { withResolvers } from "../../../runs/with-resolvers.ts";
import {
  type Head,
  isHttpException,
  isSameResponse,
  recordError,
  recordResponse,
  type StepRun,
} from "./step-run.ts";
import { observeLaterSteps } from "./steps.ts";

// Tracks the work downstream of `idempotency` or `lockRoute` to completion and finds the handler's own response.
//
// Read steps.ts next, then step-run.ts. The other files only matter after a timeout responds.

/** The downstream work: the handler and any middleware in between. */
export interface Handling {
  /** Settles like `next()`. */
  readonly returned: Promise<void>;
  /** Resolves if `next()` settles while work is still running, meaning intermediate middleware responded early. */
  readonly answeredEarly: Promise<void>;
  readonly ended: Promise<HandlingEnd>;
}

export interface HandlingEnd {
  /** The response from the innermost step that ran, or `onError`'s response to its error. `undefined` if unknown. */
  readonly ownResponse: Response | undefined;
  /** Status and headers of any failure that step reported itself. */
  readonly ownFailure: Head | undefined;
  /** What that step threw. */
  readonly error: unknown;
  /** Whether the client got a different response, such as a timeout's. If so, don't touch `c.res`. */
  readonly isOvertaken: boolean;
  /** Whether `next()` rejected, meaning `c.res` isn't the response yet. */
  readonly hasRejected: boolean;
  /**
   * Whether the handler may still be running. True if a combined step threw an `HTTPException`. Such a step may contain
   * both a timeout and the handler, so the exception may have come from the timeout.
   */
  readonly mayStillRun: boolean;
  /**
   * Whether the handler has returned but its response is unknown. In that case, the end of the response's body can be
   * observed only if that body is sent to the client.
   */
  readonly isResponseHidden: boolean;
}

export function startHandling(c: Context, next: Next): Handling {
  const ended = withResolvers<HandlingEnd>();
  const answeredEarly = withResolvers();
  /**
   * Errors that were already set or came from downstream. If `c.error` is anything else, it came from upstream
   * middleware that replaced the response.
   */
  const errorsBehind = new Set<unknown>([undefined, c.error]);
  /** Counts running steps and pending `next` calls. */
  let openCalls = 0;
  let isAnsweredEarly = false;
  let hasRejected = false;

  // Until a later step starts, the current step is the innermost one. It includes any code that's combined with this
  // middleware, for example with `every()`. If no step follows, that combined code is the handler.
  let innermost = observeLaterSteps(c, { open, isAnsweredEarly: () => isAnsweredEarly });
  const first = innermost;

  function open(run?: StepRun): () => void {
    innermost = run ?? innermost;
    openCalls++;
    return () => {
      if (run?.thrown) errorsBehind.add(run.thrown.error);
      // The request has no response yet, so an error in `c.error` can't be one that replaced a response.
      else if (run && !c.finalized) errorsBehind.add(c.error);
      closeCall();
    };
  }

  /** Whether `onError` replaced this response because of an upstream timeout. */
  function isReplaced(response: Response | undefined): boolean {
    // Also check `cause`, because Hono 5 wraps thrown values that aren't Errors.
    if (errorsBehind.has(c.error) || errorsBehind.has(c.error?.cause ?? c.error)) return false;
    // An unfamiliar error doesn't prove that the response was replaced, because a step may have assigned `c.error`
    // itself.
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
      // If no later step ran, treat `c.res` as this step's response, unless this is the route's last step. In that
      // case, the handler is combined with this middleware, and `c.res` could be another middleware's response.
      if (innermost === first && !first.isLast && c.finalized) recordResponse(c, first, c.res);
    } catch (error) {
      hasRejected = true;
      if (innermost === first) recordError(c, first, error);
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
