import {
  isResponse,
  isUnsuccessfulResponse,
  type ShouldStoreResponse,
  shouldReleaseKey,
} from "../runs/results/classify-response.ts";
import { asRedirectOr404 } from "../runs/results/thrown-redirect-or-404.ts";

// If `remember` returns false for a response, the attempt is recorded as an ordinary failure. Every Holdfast version
// understands that state and runs the function again.

/** Whether the function returned a response that lets the next call run again. */
export function isFailedResponse(
  returnValue: unknown,
  remember: ShouldStoreResponse | undefined,
): returnValue is Response {
  return remember
    ? isResponse(returnValue) && shouldReleaseKey(returnValue, { remember })
    : isUnsuccessfulResponse(returnValue);
}

/**
 * Wraps a thrown framework 404 so that it's recorded as a failure. Unwrapped, it would count as a success. The caller
 * still gets the original 404.
 */
export class FailedThrow extends Error {
  override readonly name = "FailedResponse";
  readonly thrown: unknown;

  constructor(thrown: unknown, status: number) {
    super(`the function threw a response with status ${status}.`);
    this.thrown = thrown;
  }
}

export function wrapThrownFailure(thrownValue: unknown, remember: ShouldStoreResponse | undefined): unknown {
  const thrownResponseInfo = remember && asRedirectOr404(thrownValue)?.stored;
  if (!thrownResponseInfo) return thrownValue;
  const responseHead = isResponse(thrownValue)
    ? thrownValue
    : { status: thrownResponseInfo.status, headers: new Headers() };
  return shouldReleaseKey(responseHead, { remember })
    ? new FailedThrow(thrownValue, thrownResponseInfo.status)
    : thrownValue;
}
