import {
  freesKey,
  isResponse,
  isUnsuccessfulResponse,
  type Remember,
} from "../runs/results/response-rule.ts";
import { asThrownSuccess } from "../runs/results/thrown-success.ts";

// Anything `remember` declines is recorded as an ordinary failure, so every version runs the function again.

/** Whether the function returned a response that lets the next call run again. */
export function isFailedResponse(value: unknown, remember: Remember | undefined): value is Response {
  return remember ? isResponse(value) && freesKey(value, { remember }) : isUnsuccessfulResponse(value);
}

/** Thrown instead of a framework 404, which would count as success. The caller gets the original. */
export class FailedThrow extends Error {
  override readonly name = "FailedResponse";
  readonly thrown: unknown;

  constructor(thrown: unknown, status: number) {
    super(`the function threw a response with status ${status}.`);
    this.thrown = thrown;
  }
}

/** Returns the thrown value, wrapped in `FailedThrow` if it's a 404 that `remember` declines. */
export function classifyThrown(thrown: unknown, remember: Remember | undefined): unknown {
  const stored = remember && asThrownSuccess(thrown)?.stored;
  if (!stored) return thrown;
  const head = isResponse(thrown) ? thrown : { status: stored.status, headers: new Headers() };
  return freesKey(head, { remember }) ? new FailedThrow(thrown, stored.status) : thrown;
}
