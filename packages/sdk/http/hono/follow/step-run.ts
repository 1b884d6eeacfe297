import type { Context } from "hono";
import type { HTTPException } from "hono/http-exception";
import { copyErrorResponse, onPartOfStep, onResponse } from "./context-writes.ts";
import { readHeaders } from "./late-headers.ts";
import { isErrorUnanswered } from "./late-status.ts";

export interface Step {
  /** Whether it is the last step of its route. Routes that match other requests too, such as a 404 page, may follow. */
  readonly isLast: boolean;
}

/** What is known about a step that has begun. */
export interface StepRun extends Step {
  /** Whether it is the handler and others in one, as made by `every()`. */
  isCombined: boolean;
  /** Whether a Retry-After was set before it began. Hono copies that header into its response. */
  readonly inheritsRetryAfter: boolean;
  /** Whether another response was given before its own. */
  isLate: boolean;
  thrown?: { readonly error: unknown };
  /** Its response, or what `onError` made of its error. */
  response?: Response | undefined;
  /** Status and headers of the failure that it has reported itself. A copy, since others may change the response. */
  failure?: Head | undefined;
}

export type Head = Pick<Response, "status" | "headers">;

export function beginRun(c: Context, step: Step): StepRun {
  const run = { ...step, isCombined: false, inheritsRetryAfter: hasRetryAfter(c), isLate: false };
  onPartOfStep(c, () => {
    run.isCombined = step.isLast;
  });
  return run;
}

export function noteEnd(c: Context, run: StepRun, result: unknown, errorBefore: unknown): void {
  if (result) {
    const response = result as Response;
    // Hono drops a response if there is one already. The step may have set that one itself.
    run.isLate = c.finalized && !isSameResponse(response, c.res);
    noteResponse(c, run, response, isErrorUnanswered(c));
  } else if (c.finalized && c.error === errorBefore) {
    // A step that is several in one returns nothing. `c.res` may then be a timeout's, which must not free the key.
    if (run.isCombined) run.response = c.res;
    else noteResponse(c, run, c.res);
  }
}

/** A mounted step answers its own errors, so this may be the response to one. */
export function noteMountedResponse(c: Context, run: StepRun, response: Response): void {
  noteResponse(c, run, response, !run.thrown && isErrorUnanswered(c));
  if (run.thrown) noteFailure(c, run, describeError(run.thrown.error));
}

/** `onError` answers all errors alike, and does not know what the handler has done. So its status frees no key. */
export function noteError(c: Context, run: StepRun, error: unknown): void {
  run.thrown = { error };
  run.isLate = c.finalized;
  noteFailure(c, run, describeError(error, readHeaders(c)));
  const stop = onResponse(c, (given) => {
    stop();
    // Hono 5 wraps what is not an Error.
    if (c.error !== error && c.error?.cause !== error) return;
    run.response = run.isLate ? copyErrorResponse(given) : given;
  });
}

/** @param isDuringOtherError - Its status and headers may then be those that `onError` has set for that error. */
export function noteResponse(c: Context, run: StepRun, response: Response, isDuringOtherError = false): void {
  run.response = response;
  noteFailure(c, run, isDuringOtherError && response.status >= 400 ? describeError(undefined) : response);
}

function noteFailure(c: Context, run: StepRun, { status, headers }: Head): void {
  run.failure = status >= 400 ? { status, headers: new Headers(headers) } : undefined;
  // It may be that of a response which was given while the step ran.
  if (run.inheritsRetryAfter || (run.isLate && hasRetryAfter(c))) run.failure?.headers.delete("retry-after");
}

/**
 * Only an `HTTPException` is a response of the step's own. Any other error counts as a bare 500: a Retry-After that was
 * set before it may have been meant for a 202.
 */
function describeError(error: unknown, headers = new Headers()): Head {
  if (!isHttpException(error)) return { status: 500, headers: new Headers() };
  // `getResponse()` throws if `onError` has already used the body of `res`.
  const response: Partial<Head> = error.res
    ? { status: error.status, headers: error.res.headers }
    : error.getResponse();
  for (const [name, value] of response.headers ?? []) headers.set(name, value);
  return { status: response.status ?? 500, headers };
}

/** Hono copies a response to add headers, and keeps its body. */
export function isSameResponse(one: Response, other: Response): boolean {
  return one === other || (one.body !== null && one.body === other.body);
}

function hasRetryAfter(c: Context): boolean {
  return readHeaders(c).has("retry-after");
}

/** Not `instanceof`: the app may have another copy of Hono. */
export function isHttpException(error: unknown): error is HTTPException {
  return typeof (error as Partial<HTTPException> | undefined)?.getResponse === "function";
}
