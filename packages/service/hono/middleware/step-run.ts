import type { Context } from "hono";
import type { HTTPException } from "hono/http-exception";
import { type MountedResponse, onErrorResponse, type Step } from "./steps.ts";

/** What is known about a step that has begun. */
export interface StepRun {
  readonly isHandler: boolean;
  /** Whether it may be several in one, as made by `every()`. */
  readonly mayBeCombined: boolean;
  /** Whether a Retry-After in its response may be from other code: an earlier response, or `onError`. */
  inheritsRetryAfter: boolean;
  /** Whether another response was given before its own. */
  isLate: boolean;
  thrown?: { readonly error: unknown };
  response?: Response | undefined;
}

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
    run.response = response;
  } else if (c.finalized && c.error === errorBefore) {
    run.response = c.res;
  }
  if (run.isLate) run.inheritsRetryAfter ||= hasRetryAfter(c);
}

export function noteMountedEnd(c: Context, run: StepRun, whose: MountedResponse, errorBefore: unknown): void {
  run.isLate = whose !== "own";
  if (whose === "dropped") return;
  // The earlier response is gone, so its headers are not known.
  run.inheritsRetryAfter ||= run.isLate;
  run.response = c.res;
  if (c.error === errorBefore) return;
  run.thrown = { error: c.error };
  run.inheritsRetryAfter ||= run.isHandler && !carriesRetryAfter(c.error);
}

export function noteError(c: Context, run: StepRun, error: unknown): void {
  run.thrown = { error };
  onErrorResponse(c, error, (response) => {
    run.response = response;
  });
  run.isLate = c.finalized;
  if (run.isLate) run.inheritsRetryAfter ||= hasRetryAfter(c);
  // `onError` may add the header to every error, and does not know what the handler has done.
  run.inheritsRetryAfter ||= run.isHandler && !hasRetryAfter(c) && !carriesRetryAfter(error);
}

/** Hono copies a response to add headers, and keeps its body. */
export function isSameResponse(one: Response, other: Response): boolean {
  return one === other || (one.body !== null && one.body === other.body);
}

/** Does not read `c.res`: that would create a response, and change how Hono merges headers. */
function hasRetryAfter(c: Context): boolean {
  return c.newResponse(null, 200).headers.has("retry-after");
}

function carriesRetryAfter(error: unknown): boolean {
  return isHttpException(error) && error.getResponse().headers.has("retry-after");
}

/** Not `instanceof`: the app may have another copy of Hono. */
export function isHttpException(error: unknown): error is HTTPException {
  return typeof (error as Partial<HTTPException> | undefined)?.getResponse === "function";
}
