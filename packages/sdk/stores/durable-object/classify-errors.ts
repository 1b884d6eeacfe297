import { HoldfastError, invalid } from "../../core/errors.ts";
import { containsSecret, isNetworkError } from "../../core/store/fetch-failure.ts";
import { safeErrorMessage, withExplanation } from "../../core/store/redact-secrets.ts";
import type { TryFailure } from "../../core/store/retry.ts";
import type { HoldfastBinding, Storage } from "./cloudflare-types.ts";
import { type Overload, toOverloadFailure } from "./overload-cooldown.ts";

const BINDING_INSTRUCTIONS =
  'Add export { HoldfastObject } from "holdfast/durable-object" to the Worker. In wrangler.jsonc, add: ' +
  '"durable_objects": { "bindings": [{ "name": "HOLDFAST", "class_name": "HoldfastObject" }] }, ' +
  '"exports": { "HoldfastObject": { "type": "durable-object", "storage": "sqlite" } }. If the file has migrations, ' +
  'add { "tag": "holdfast", "new_sqlite_classes": ["HoldfastObject"] } there instead of adding exports.';

/** The runtime reports only "internal error" for both a missing class and a transient fault. */
const MISSING_EXPORT_HINT =
  ". If every call fails like this, the Worker's main module probably does not export the HoldfastObject class. " +
  "If a framework generates that module, export the class from a second Worker and set the binding's script_name to that Worker";

/** @throws HoldfastError `invalid-argument` unless it's a Durable Object binding. */
export function checkBinding(binding: HoldfastBinding | undefined): asserts binding {
  // Checking `idFromName` isn't enough, because stubs and service bindings appear to have every method. They also have
  // `fetch`, which a Durable Object binding doesn't.
  if (typeof binding?.idFromName === "function" && !("fetch" in binding)) return;
  const argumentDescription = binding === undefined ? "undefined" : "something else";
  throw invalid(
    `durableObjectStore needs a Durable Object binding, such as env.HOLDFAST, but got ${argumentDescription}. ` +
      'A "store" function gets env as its second argument: (_, env) => durableObjectStore(env.HOLDFAST). In Hono, ' +
      `use c.env. If you're using the right env, the binding may be missing. ${BINDING_INSTRUCTIONS} ` +
      "In Node tests, replace the binding in env with a memoryStore().",
  );
}

/** A development server sends 503 if it can't find the Worker. */
export function unexpectedResponseError(
  status: number,
  responseText: string,
  requestBody: string,
): HoldfastError {
  if (status !== 503) return wrongClassError(`it returned HTTP ${status}`);
  const message = withExplanation(
    "durableObjectStore's binding returned 503",
    safeErrorMessage(responseText, [requestBody]),
  );
  return invalid(
    `${message}. If the binding sets script_name, that Worker probably isn't running. Start it with wrangler dev.`,
  );
}

/** @throws HoldfastError `invalid-argument` in a runtime that predates SQLite storage. */
export function checkStorage(storage: Storage): void {
  if (storage.sql) return;
  throw wrongClassError("the object has no storage.sql; if the class already uses SQLite, upgrade wrangler");
}

function wrongClassError(explanation: string, options?: ErrorOptions): HoldfastError {
  const problemMessage = `durableObjectStore's binding must point to the HoldfastObject class, with SQLite storage (${explanation}).`;
  return new HoldfastError("invalid-argument", `${problemMessage} ${BINDING_INSTRUCTIONS}`, options);
}

/** Properties the runtime adds to errors from Durable Object calls. */
interface DurableObjectError extends Error {
  readonly retryable?: boolean;
  readonly overloaded?: boolean;
  readonly durableObjectReset?: boolean;
}

/** The free plan has daily quotas for requests, rows, and active time. */
const FREE_TIER_ERROR = /Exceeded allowed .* free tier/i;
const SPENDING_CAP_ERROR = /Exceeded the account's spending cap/i;

export function isQuotaFailure(error: unknown): boolean {
  const message = String(Object(error).message ?? error);
  return FREE_TIER_ERROR.test(message) || SPENDING_CAP_ERROR.test(message);
}

/**
 * Returns the runtime's explanation for a failed call. It's usually returned in full because it includes a reference ID
 * that Cloudflare support needs. If the binding points to the wrong class, the error may echo the request, so an error
 * that contains a secret is sanitized.
 */
function explainFailure(error: unknown, requestBody: string): string {
  const message = String(Object(error).message ?? error);
  return containsSecret(error, { token: "", body: requestBody })
    ? safeErrorMessage(message, [requestBody])
    : message.replace(/\.$/, "");
}

/** Cloudflare doesn't document the flags of these two errors, so only their message identifies them. */
const ACCOUNT_OVERLOAD_ERROR = /Your account is (generating too much load|doing too many concurrent)/;

export function findOverload(error: unknown, requestBody: string): Overload | undefined {
  const { message = String(error), overloaded } = Object(error) as DurableObjectError;
  const isAccountWide = ACCOUNT_OVERLOAD_ERROR.test(message);
  if (!(overloaded || isAccountWide) || isQuotaFailure(error)) return undefined;
  return { explanation: explainFailure(error, requestBody), isAccountWide };
}

/**
 * Returns the failure if it's retryable.
 *
 * @param requestBody - The request body, whose secrets must stay out of the error.
 * @throws HoldfastError for any other failure.
 */
export function toRetryableFailure(error: unknown, requestBody: string): TryFailure {
  const { message = String(error), retryable, durableObjectReset } = Object(error) as DurableObjectError;
  const explanation = explainFailure(error, requestBody);
  const failureMessage = `the Durable Object failed: ${explanation}`;
  const cause = containsSecret(error, { token: "", body: requestBody }) ? undefined : error;
  // Check this before the error's flags: a retry would fail even if the runtime also reset the object.
  if (isQuotaFailure(error)) {
    const quotaAdvice = SPENDING_CAP_ERROR.test(message)
      ? "Raise the cap"
      : "Change your plan, or wait for the daily reset at 00:00 UTC";
    throw new HoldfastError("refused", `${failureMessage}. ${quotaAdvice}.`, { cause, reason: "quota" });
  }
  const overload = findOverload(error, requestBody);
  if (overload) return toOverloadFailure(overload, cause);
  // These errors are only identifiable by message.
  if (/does not export a fetch|SQL is not enabled|not backed by SQLite/.test(message))
    throw wrongClassError(explanation, { cause });
  if (/SQLITE_FULL/.test(message))
    throw new HoldfastError("refused", `${failureMessage}.`, { cause, reason: "out-of-memory" });
  // Commands are idempotent, so errors we'd retry on Redis are retried even without a `retryable` flag.
  if (/^internal error/.test(message))
    return { retry: "network", text: failureMessage + MISSING_EXPORT_HINT, cause, isOutage: false };
  if (retryable || durableObjectReset || isNetworkError(Object(error)))
    return { retry: "network", text: failureMessage, cause };
  throw new HoldfastError("unavailable", `${failureMessage}.`, { cause });
}
