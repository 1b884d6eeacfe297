import type { Context } from "hono";
import type { HTTPException } from "hono/http-exception";
import { copyErrorResponse, onResponse } from "./context-writes.ts";
import { readHeaders } from "./late-headers.ts";
import { isErrorUnanswered, isStatusOfError } from "./late-status.ts";
import type { MountedEnd } from "./mounted.ts";
import type { Step } from "./steps.ts";

/** What is known about a step that has begun. */
export interface StepRun {
  readonly isHandler: boolean;
  /** Whether it may be several in one, as made by `every()`. */
  readonly mayBeCombined: boolean;
  /** Whether a Retry-After was set before it began. Hono copies that header into its response. */
  readonly inheritsRetryAfter: boolean;
  /** Whether another response was given before its own. */
  isLate: boolean;
  thrown?: { readonly error: unknown };
  /** Its response, or what `onError` made of its error. */
  response?: Response | undefined;
  /** Status and headers of the failure that it has reported itself. A copy, since others may change the response. */
  failure?: Response | undefined;
}

type Head = Pick<Response, "status" | "headers">;

export function beginRun(c: Context, { takesNext, isLast }: Step, isBehindHandler = false): StepRun {
  return {
    isHandler: isBehindHandler || isLast || !takesNext,
    mayBeCombined: isLast && takesNext,
    inheritsRetryAfter: hasRetryAfter(c),
    isLate: false,
  };
}

export function noteEnd(c: Context, run: StepRun, result: unknown, errorBefore: unknown): void {
  if (result) {
    const response = result as Response;
    // Hono drops a response if there is one already. The step may have set that one itself.
    run.isLate = c.finalized && !isSameResponse(response, c.res);
    noteResponse(run, response, (run.isLate || isErrorUnanswered(c)) && hasRetryAfter(c));
    if (isStatusOfError(c, response.status)) run.failure = undefined;
  } else if (c.finalized && c.error === errorBefore) {
    // A step that is several in one returns nothing. `c.res` may then be a timeout's, which must not free the key.
    if (run.mayBeCombined) run.response = c.res;
    else noteResponse(run, c.res, false);
  }
}

export function noteMountedEnd(c: Context, run: StepRun, end: MountedEnd, errorBefore: unknown): void {
  const { response, isLate, thrown } = end;
  if (response) {
    run.isLate = isLate;
    noteResponse(run, response, (isLate || end.isDuringOtherError === true) && hasRetryAfter(c));
    if (end.hasStatusOfOtherError) run.failure = undefined;
  } else {
    noteEnd(c, run, undefined, errorBefore);
  }
  if (!thrown) return;
  run.thrown = thrown;
  if (run.isHandler) noteFailure(run, describeError(thrown.error), false);
}

/**
 * `onError` answers all errors alike, and does not know what the handler has done. So its response counts only for a
 * middleware, such as a validator that throws its library's errors.
 */
export function noteError(c: Context, run: StepRun, error: unknown): void {
  run.thrown = { error };
  run.isLate = c.finalized;
  const mayInherit = run.isLate && hasRetryAfter(c);
  noteFailure(run, describeError(error, readHeaders(c)), mayInherit);
  const stop = onResponse(c, (given) => {
    stop();
    // Hono 5 wraps what is not an Error.
    if (c.error !== error && c.error?.cause !== error) return;
    const response = run.isLate ? copyErrorResponse(given) : given;
    if (run.isHandler) run.response = response;
    else noteResponse(run, response, mayInherit);
  });
}

/** @param mayInherit - Whether a Retry-After may be that of a response which was given while the step ran. */
export function noteResponse(run: StepRun, response: Response, mayInherit: boolean): void {
  run.response = response;
  noteFailure(run, response, mayInherit);
}

function noteFailure(run: StepRun, { status, headers }: Head, mayInherit: boolean): void {
  // The `Response` of @hono/node-server does not copy the headers that it is given.
  const init = { status, headers: new Headers(headers) };
  run.failure = status >= 400 && status < 600 ? new Response(null, init) : undefined;
  if (mayInherit || run.inheritsRetryAfter) run.failure?.headers.delete("retry-after");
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
