import { freesKey, isResponse, isUndoneResponse, type Remember } from "../runs/results/response-rule.ts";
import { asThrownSuccess } from "../runs/results/thrown-success.ts";

// What the option `remember` declines is recorded as an ordinary failure, after which every version runs again.

/** Whether the function has returned a response after which the next call runs. */
export function isFailedResponse(value: unknown, remember: Remember | undefined): value is Response {
  return remember ? isResponse(value) && freesKey(value, { remember }) : isUndoneResponse(value);
}

/** Thrown in the place of a framework's 404, which would count as a success. The caller gets the original. */
export class FailedThrow extends Error {
  override readonly name = "FailedResponse";
  readonly thrown: unknown;

  constructor(thrown: unknown, status: number) {
    super(`the function threw a response with the status ${status}.`);
    this.thrown = thrown;
  }
}

/** Returns what the attempt must end with, after the function has thrown this. */
export function judgeThrown(thrown: unknown, remember: Remember | undefined): unknown {
  const answer = remember && asThrownSuccess(thrown)?.stored;
  if (!answer) return thrown;
  const head = isResponse(thrown) ? thrown : { status: answer.status, headers: new Headers() };
  return freesKey(head, { remember }) ? new FailedThrow(thrown, answer.status) : thrown;
}
