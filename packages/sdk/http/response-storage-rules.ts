import { type ShouldStoreResponse, shouldReleaseKey } from "../runs/results/classify-response.ts";
import { INTERRUPTED_RESPONSE, type StorageOptions, type StoredResponse } from "./stored-response.ts";

// Applies the `remember` option, with which an app says that its handler is safe to rerun after certain errors.

export { type ShouldStoreResponse, shouldReleaseKey };

export interface ResponseStorageRules extends StorageOptions {
  readonly remember: ShouldStoreResponse;
  readonly timeoutMs?: number | undefined;
  readonly times: { readonly lockAtMostForMs: number };
}

/** What to store for a key. `undefined` frees the key. */
export type OutcomeToStore = StoredResponse | undefined;

/** Whether the app allows rerunning a handler whose first run had unknown effects, such as after a 500. */
export function allowsRerunIfInterrupted(rules: Pick<ResponseStorageRules, "remember">): boolean {
  return shouldReleaseKey({ status: 500, headers: new Headers() }, rules);
}

/** What to store when there's no trustworthy response. */
export function interruptedOutcome(rules: Pick<ResponseStorageRules, "remember">): OutcomeToStore {
  return allowsRerunIfInterrupted(rules) ? undefined : INTERRUPTED_RESPONSE;
}

/**
 * Whether `remember` frees the key, given the response and any error that caused it. Only a framework's HTTP error is
 * judged by its response. Any other error counts as a 500, because its status may come from an outgoing call that failed
 * partway through the work. A possible timeout says nothing about the handler, so a 500 must be allowed to rerun too.
 */
export function allowsRerun(
  response: Pick<Response, "status" | "headers">,
  { error, mayBeTimeout }: { readonly error: unknown; readonly mayBeTimeout: boolean },
  rules: Pick<ResponseStorageRules, "remember">,
): boolean {
  if (response.status < 400 || (mayBeTimeout && !allowsRerunIfInterrupted(rules))) return false;
  return error && !isHttpError(error) ? allowsRerunIfInterrupted(rules) : shouldReleaseKey(response, rules);
}

/** How a handler ended after `timeoutMs`. */
export interface LateResult {
  readonly response: Pick<Response, "status" | "headers">;
  readonly error?: unknown;
}

/**
 * What to store after `timeoutMs`. A late response is never replayed, because middleware that saw the timeout may have
 * rolled back its work. Only a handler that's known to have failed can run again.
 */
export function lateOutcome(
  lateResult: LateResult | undefined,
  rules: Pick<ResponseStorageRules, "remember">,
): OutcomeToStore {
  const canRerun =
    lateResult &&
    !mayBeFromSentResponse(lateResult.error) &&
    allowsRerun(lateResult.response, { error: lateResult.error, mayBeTimeout: true }, rules);
  return canRerun ? undefined : INTERRUPTED_RESPONSE;
}

/** Recognizes the errors that a successful handler gets for using a response that the timeout has already sent. */
function mayBeFromSentResponse(error: unknown): boolean {
  const { code, name, message } = Object(error);
  if (/^ERR_(STREAM_|HTTP2?_HEADERS_SENT|HTTP2_INVALID_STREAM)/.test(code)) return true;
  // From `res.sendFile()` and `res.download()`.
  if (/^(Can't set headers after|Request aborted)/.test(message)) return true;
  // Each runtime has its own words for a body that has been read.
  return (
    name === "TypeError" && /disturbed|(is|or) locked|consumed|unusable|already (been )?used/i.test(message)
  );
}

/** Recognizes errors from http-errors, @fastify/error, Hono, and Nest. */
function isHttpError(error: unknown): boolean {
  const { name, expose, getResponse } = Object(error);
  return typeof expose === "boolean" || name === "FastifyError" || typeof getResponse === "function";
}
