import type { Context } from "hono";
import type { HTTPException } from "hono/http-exception";
import { isolateHeaders, readHeaders } from "./headers-after-timeout.ts";
import { copyErrorResponse, onResponse, onSubstepStart } from "./intercept-context-writes.ts";
import { hasErrorWithoutResponse } from "./status-after-timeout.ts";

export interface Step {
  /** Whether this is its route's last step. Broader routes, such as a 404 page, may still follow. */
  readonly isLastInRoute: boolean;
}

export interface StepRun extends Step {
  /** Whether the step is made of multiple parts, as with `every()`. Only the start of each part can be observed. */
  hasSubsteps: boolean;
  /** Whether the step combines the handler with other steps, as `every()` does. */
  isCombinedStep: boolean;
  /** Whether Retry-After was set before the step started. Hono copies that header into the step's response. */
  readonly inheritsRetryAfter: boolean;
  /** Whether the request already had a response when this step produced its own. */
  isLateResponse: boolean;
  thrown?: { readonly error: unknown };
  /** The step's response, or the `onError` response for its error. */
  response?: Response | undefined;
  /** Status and headers of a failure the step itself reported. Copied because other steps may modify the response. */
  failure?: ResponseHead | undefined;
}

export type ResponseHead = Pick<Response, "status" | "headers">;

export function beginStepRun(c: Context, step: Step): StepRun {
  const stepRun = {
    ...step,
    hasSubsteps: false,
    isCombinedStep: false,
    // A step that starts after a timeout inherits the early headers, which the timeout's response may lack.
    inheritsRetryAfter: hasRetryAfter(c) || isolateHeaders(c).earlyHeaders.has("retry-after"),
    isLateResponse: false,
  };
  onSubstepStart(c, () => {
    stepRun.hasSubsteps = true;
    stepRun.isCombinedStep = step.isLastInRoute;
  });
  return stepRun;
}

export function recordStepEnd(c: Context, stepRun: StepRun, result: unknown, errorBeforeStep: unknown): void {
  if (result) {
    const response = result as Response;
    stepRun.isLateResponse = c.finalized && !isSameResponse(response, c.res);
    recordStepResponse(c, stepRun, response, hasErrorWithoutResponse(c));
  } else if (c.finalized && c.error === errorBeforeStep) {
    // A combined step returns nothing, so `c.res` may come from a timeout inside it. Don't record that as the step's
    // own failure, which could release the key.
    if (stepRun.isCombinedStep) stepRun.response = c.res;
    else recordStepResponse(c, stepRun, c.res);
  }
}

/** A step in a mounted app handles its own errors, so the response may be an error response. */
export function recordMountedResponse(c: Context, stepRun: StepRun, response: Response): void {
  recordStepResponse(c, stepRun, response, !stepRun.thrown && hasErrorWithoutResponse(c));
  if (stepRun.thrown) recordStepFailure(c, stepRun, responseHeadForError(stepRun.thrown.error));
}

/**
 * The failure status comes from the error itself. `onError` doesn't know what the handler did, so the status it chooses
 * must never release the key.
 */
export function recordStepError(c: Context, stepRun: StepRun, error: unknown): void {
  stepRun.thrown = { error };
  stepRun.isLateResponse = c.finalized;
  recordStepFailure(c, stepRun, responseHeadForError(error, readHeaders(c)));
  const unsubscribe = onResponse(c, (response) => {
    unsubscribe();
    // Hono 5 wraps thrown values that aren't Errors.
    if (c.error !== error && c.error?.cause !== error) return;
    stepRun.response = stepRun.isLateResponse ? copyErrorResponse(response) : response;
  });
}

/** @param isDuringOtherError - If true, `onError` may have set the status and headers for another step's error. */
export function recordStepResponse(
  c: Context,
  stepRun: StepRun,
  response: Response,
  isDuringOtherError = false,
): void {
  stepRun.response = response;
  recordStepFailure(
    c,
    stepRun,
    isDuringOtherError && response.status >= 400 ? responseHeadForError(undefined) : response,
  );
}

function recordStepFailure(c: Context, stepRun: StepRun, { status, headers }: ResponseHead): void {
  stepRun.failure = status >= 400 ? { status, headers: new Headers(headers) } : undefined;
  // Drop Retry-After if it may have been inherited, either from before this step or from a response produced while it
  // ran.
  if (stepRun.inheritsRetryAfter || (stepRun.isLateResponse && hasRetryAfter(c)))
    stepRun.failure?.headers.delete("retry-after");
}

/**
 * Only an `HTTPException` counts as the step's own response. Any other error becomes a 500 without headers, because a
 * Retry-After set before the error may have been meant for a 202.
 */
function responseHeadForError(error: unknown, headers = new Headers()): ResponseHead {
  if (!isHttpException(error)) return { status: 500, headers: new Headers() };
  // `getResponse()` throws if `onError` already consumed the `res` body.
  const response: Partial<ResponseHead> = error.res
    ? { status: error.status, headers: error.res.headers }
    : error.getResponse();
  for (const [name, value] of response.headers ?? []) headers.set(name, value);
  return { status: response.status ?? 500, headers };
}

/** Also compares bodies, because Hono reuses the body when it copies a response to add headers. */
export function isSameResponse(a: Response, b: Response): boolean {
  return a === b || (a.body !== null && a.body === b.body);
}

function hasRetryAfter(c: Context): boolean {
  return readHeaders(c).has("retry-after");
}

/** Avoids `instanceof` because the app may use another copy of Hono. */
export function isHttpException(error: unknown): error is HTTPException {
  return typeof (error as Partial<HTTPException> | undefined)?.getResponse === "function";
}
