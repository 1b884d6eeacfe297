import { isResponse, type ShouldStoreResponse, shouldReleaseKey } from "./classify-response.ts";
import { asRedirectOr404, type ThrownRedirectOr404 } from "./thrown-redirect-or-404.ts";

// Decides whether a `once` function or a job succeeded. See docs/concepts/failures.md.
//
// A plain object counts as a failure only if it has no fields of its own, because a row or a report can also have a
// `statusCode` or an `error`.

const LAMBDA_RESPONSE_FIELDS = [
  "statusCode",
  "statusDescription",
  "headers",
  "multiValueHeaders",
  "cookies",
  "body",
  "isBase64Encoded",
];
/** The fields that Supabase's and Resend's clients return. */
const CLIENT_RESPONSE_FIELDS = [
  "data",
  "error",
  "count",
  "status",
  "statusText",
  "success",
  "headers",
  "response",
];

/** A failure that a function reported by returning it. */
export class FailedResponse extends Error {
  override readonly name = "FailedResponse";
  readonly #response: unknown;

  constructor(response: unknown, description: string, options?: ErrorOptions) {
    super(`the function returned ${description}.`, options);
    this.#response = response;
  }

  /** What the function returned. It's a getter so that logs don't show its body. */
  get response(): unknown {
    return this.#response;
  }
}

/**
 * Returns the error to record if a function's return value means that it failed. Never throws.
 *
 * @param remember - Decides which error responses count as successes. Default: none do.
 */
export function findFailure(value: unknown, remember?: ShouldStoreResponse): Error | undefined {
  try {
    if (isError(value)) return value;
    if (!isResponse(value)) return findFailureInFields(Object(value));
    if (!hasFailedStatus(value, remember)) return undefined;
    return new FailedResponse(value, `a response with status ${value.status}`);
  } catch {
    // A getter threw, so the value is none of the known failures.
    return undefined;
  }
}

/** Returns what a function threw if it's a success, as a framework's redirect is. */
export function findThrownSuccess(
  thrownValue: unknown,
  remember?: ShouldStoreResponse,
): ThrownRedirectOr404 | undefined {
  const thrown = asRedirectOr404(thrownValue);
  if (!thrown) return undefined;
  const head = isResponse(thrownValue)
    ? thrownValue
    : { status: thrown.stored.status, headers: new Headers() };
  return hasFailedStatus(head, remember) ? undefined : thrown;
}

function hasFailedStatus(
  head: Pick<Response, "status" | "headers">,
  remember: ShouldStoreResponse | undefined,
): boolean {
  return remember ? shouldReleaseKey(head, { remember }) : head.status >= 400;
}

/** Also recognizes errors from another realm, such as Node's own errors under Jest. */
function isError(value: unknown): value is Error {
  return value instanceof Error || Object.prototype.toString.call(value) === "[object Error]";
}

function findFailureInFields(value: Record<string, unknown>): FailedResponse | undefined {
  const hasOnly = (fields: readonly string[]) => Object.keys(value).every((key) => fields.includes(key));
  if (typeof value.statusCode === "number" && value.statusCode >= 400 && hasOnly(LAMBDA_RESPONSE_FIELDS))
    return new FailedResponse(value, `statusCode ${value.statusCode}`);
  if (value.data === null && value.error && hasOnly(CLIENT_RESPONSE_FIELDS))
    return new FailedResponse(value, "{ data: null, error }", { cause: value.error });
  if (isSupabaseAuthFailure(value) && hasOnly(["data", "error"]))
    return new FailedResponse(value, "a Supabase Auth error", { cause: value.error });
  if (isSvelteKitFailure(value)) return new FailedResponse(value, `SvelteKit's fail(${value.status})`);
  return undefined;
}

/** Auth's `data` is a placeholder such as `{ user: null, session: null }` or `{ users: [] }`, or is missing. */
function isSupabaseAuthFailure({ data, error }: Record<string, unknown>): boolean {
  if (!error) return false;
  if (Object(error).__isAuthError === true) return true;
  return Object(data).user === null && Object.values(Object(data)).every((field) => field === null);
}

/**
 * Recognizes what `fail()` returns by shape, because minification changes its class name. The class has exactly these
 * fields, no methods, and no parent. Never throws.
 */
export function isSvelteKitFailure(value: unknown): boolean {
  try {
    const { status } = Object(value);
    if (typeof status !== "number" || status < 400) return false;
    const prototype = Object.getPrototypeOf(value);
    return (
      Reflect.ownKeys(prototype).join() === "constructor" &&
      Object.getPrototypeOf(Object.getPrototypeOf(prototype)) === null &&
      Object.keys(Object(value)).sort().join() === "data,status"
    );
  } catch {
    // It has no prototype, or a getter threw.
    return false;
  }
}
