import {
  classifyResponse,
  type ShouldStoreResponse,
  shouldReleaseKey,
} from "../runs/results/classify-response.ts";
import { INTERRUPTED_RESPONSE, type ResponseToStore, type StorageOptions } from "./stored-response.ts";

// Decides what to store for a key. Once the handler starts, only the handler's own response can release the key. A
// response with a status below 400 never releases it.

export { type ShouldStoreResponse, shouldReleaseKey };

export interface ResponseStorageRules extends StorageOptions {
  readonly remember: ShouldStoreResponse;
}

/** What to store for a key. `undefined` releases the key. */
export type OutcomeToStore = ResponseToStore | undefined;

/**
 * The default `remember` function, which stores all responses except rejections: 401, 403, 408, 409, 421, 423, 425,
 * 429, 503, and errors with Retry-After. Like Stripe, it stores a 500, because there's no way to know what the handler
 * did before failing.
 */
export function isFinal(response: Response): boolean {
  return classifyResponse(response) !== "refused";
}

/**
 * Whether an error has its own status. That status may have come from a provider that the handler called partway
 * through its work. Some work may already be done, so even a 400 must not let a corrected request reuse the key.
 *
 * If the error has no status, as with a validation error, then the app itself chose the response's status.
 */
export function hasOwnStatus(error: unknown): boolean {
  const { status, statusCode, response } = Object(error);
  return [status, statusCode, response?.status, response?.statusCode].some(Number.isInteger);
}

/** Whether the app allows rerunning a handler whose first run had unknown effects, such as after a 500. */
export function allowsRerunIfInterrupted(rules: Pick<ResponseStorageRules, "remember">): boolean {
  return shouldReleaseKey({ status: 500, headers: new Headers() }, rules);
}

/** What to store when a handler ends without a complete response. */
export function interruptedOutcome(rules: ResponseStorageRules): OutcomeToStore {
  return allowsRerunIfInterrupted(rules) ? undefined : INTERRUPTED_RESPONSE;
}
