import { HoldfastError, invalid } from "../../core/errors.ts";
import { isNetworkError } from "../../core/store/fetch-failure.ts";
import type { TryFailure } from "../../core/store/retry.ts";
import { overloadError } from "./overload.ts";
import type { HoldfastBinding } from "./platform.ts";

const HOW_TO_BIND =
  'Add export { HoldfastObject } from "holdfast/durable-object" to the Worker, and these to wrangler.jsonc: ' +
  '"durable_objects": { "bindings": [{ "name": "HOLDFAST", "class_name": "HoldfastObject" }] }, ' +
  '"migrations": [{ "tag": "holdfast", "new_sqlite_classes": ["HoldfastObject"] }].';

/** @throws HoldfastError `invalid-argument` unless it is the binding of a Durable Object. */
export function checkBinding(binding: HoldfastBinding | undefined): asserts binding {
  // A stub or the binding of a service seems to have every method. Unlike the binding of a class, it has `fetch`.
  if (typeof binding?.idFromName === "function" && !("fetch" in binding)) return;
  const given = binding === undefined ? "undefined" : "something else";
  throw invalid(
    `durableObjectStore needs the binding of a Durable Object, such as env.HOLDFAST, but got ${given}. ${HOW_TO_BIND}`,
  );
}

export function wrongClass(options?: ErrorOptions): HoldfastError {
  const problem =
    "the binding of durableObjectStore must name the class HoldfastObject, with SQLite storage.";
  return new HoldfastError("invalid-argument", `${problem} ${HOW_TO_BIND}`, options);
}

/** What the runtime adds to the error of a call to an object. */
interface ObjectError extends Error {
  readonly retryable?: boolean;
  readonly overloaded?: boolean;
  readonly durableObjectReset?: boolean;
}

/** Whether one of the free plan's daily allowances is used up: of requests, of rows or of active time. */
export function isQuotaFailure(error: unknown): boolean {
  return /Exceeded allowed .* free tier/i.test(String(Object(error).message ?? error));
}

/**
 * Returns the failure of a call that may be repeated.
 *
 * @throws HoldfastError for any other.
 */
export function readFailure(cause: unknown): TryFailure {
  const { message = String(cause), retryable, overloaded, durableObjectReset } = Object(cause) as ObjectError;
  const text = `the Durable Object failed: ${message.replace(/\.$/, "")}`;
  // Before the marks: it lasts for the rest of the day, even if the runtime has also reset the object.
  if (isQuotaFailure(cause))
    throw new HoldfastError("refused", `${text}. Change the plan, or wait for its next day at 00:00 UTC.`, {
      cause,
      reason: "quota",
    });
  if (overloaded) throw overloadError({ cause });
  // The runtime tells these only by their texts.
  if (/does not export a fetch|SQL is not enabled|not backed by SQLite/.test(message))
    throw wrongClass({ cause });
  if (/SQLITE_FULL/.test(message))
    throw new HoldfastError("refused", `${text}.`, { cause, reason: "out-of-memory" });
  // Each command is safe to repeat, so what would be repeated over Redis needs no mark, such as an "internal error".
  if (retryable || durableObjectReset || isNetworkError(Object(cause)))
    return { retry: "network", text, cause };
  throw new HoldfastError("unavailable", `${text}.`, { cause });
}
