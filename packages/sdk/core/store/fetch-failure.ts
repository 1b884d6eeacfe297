import { processEnv, readVariable } from "../platform-and-env.ts";
import { MIN_SECRET_LENGTH, safeErrorMessage, withExplanation } from "./redact-secrets.ts";
import type { TryFailure } from "./retry.ts";

/** Messages of a `TypeError` caused by a bug. `fetch` uses the same class for network failures. */
const BUG_MESSAGE_PATTERN =
  /\bis (not (a|an|defined|iterable)\b|undefined|null)|^(Cannot (read|set|convert|destructure)|can't access|Illegal invocation|Invalid |Failed to parse URL)/;

/** Messages of network failures, for platforms and polyfills that do not use `TypeError`. */
const NETWORK_MESSAGE_PATTERN =
  /network|connection|socket|time.?out|abort|fetch failed|unable to connect|internal error/i;

const SYSTEM_CODE_PATTERN = /^(E[A-Z_]+|UND_ERR_\w+)$/;

/** The parts of a request that must never appear in errors. */
export interface Sent {
  readonly token: string;
  readonly body: string;
  /** @internal Masked in messages, but allowed in a `cause`. */
  readonly url?: string;
}

/**
 * Converts a network error from `fetch`, or a client that calls it, into a retryable failure.
 *
 * Other errors are rethrown unchanged. Such an error may come from Next.js marking a page as dynamic, from a runtime
 * that doesn't allow a request at that point, or from a bug.
 */
export function fetchFailure(error: unknown, sent: Sent): TryFailure {
  const failure = networkFailure(error, sent);
  if (failure.cause && !isNetworkError(error as Error)) throw error;
  return failure;
}

/** Node's `fetch` couldn't reach the server, possibly because a proxy is required. */
const UNREACHABLE_CODE_PATTERN =
  /^(ENOTFOUND|EAI_AGAIN|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|UND_ERR_CONNECT_TIMEOUT)$/;

/** Quotes the error and sets it as `cause`, unless it contains a request secret. */
export function networkFailure(error: unknown, sensitiveParts: Sent): TryFailure {
  const cause = isError(error) && !containsSecret(error, sensitiveParts) ? error : undefined;
  // The code cannot contain a secret, so it is always shown.
  const code = getErrorCode((error as Error | undefined)?.cause);
  const advice =
    UNREACHABLE_CODE_PATTERN.test(code) && isProxyIgnored()
      ? "; with HTTPS_PROXY, Node.js needs NODE_USE_ENV_PROXY=1"
      : "";
  const text = connectionFailedMessage(code, cause, [
    sensitiveParts.token,
    sensitiveParts.body,
    sensitiveParts.url ?? "",
  ]);
  return { retry: "network", text: text + advice, cause };
}

export function connectionFailedMessage(
  code: string,
  error: Error | undefined,
  sentValues: readonly string[],
): string {
  const hasErrorCode = /^[A-Z_]+$/.test(code);
  // Node's message is just "fetch failed". The details are in `cause`, which often repeats the code.
  const explanations = [error, error?.cause as Error | undefined]
    .filter((errorOrCause) => errorOrCause?.message !== "fetch failed")
    .map((errorOrCause) => safeErrorMessage(errorOrCause?.message, sentValues))
    .filter((explanation) => explanation && !(hasErrorCode && explanation.includes(code)));
  return withExplanation(`the connection failed${hasErrorCode ? ` (${code})` : ""}`, explanations.join(": "));
}

export function containsSecret(error: unknown, { token, body }: Sent): boolean {
  const secrets = body.split(/[^\w-]+/).filter(looksLikeSecret);
  if (token.length >= MIN_SECRET_LENGTH) secrets.push(token);
  return containsSecretDeep(error, secrets);
}

function isProxyIgnored(): boolean {
  const isVariableSet = (name: string) => readVariable(processEnv(), name) !== "";
  return (
    (isVariableSet("HTTPS_PROXY") || isVariableSet("https_proxy")) && !isVariableSet("NODE_USE_ENV_PROXY")
  );
}

/** Avoids `instanceof` because in Jest, `fetch` errors aren't instances of the test's `Error`. */
function isError(error: unknown): error is Error {
  return typeof (error as Error | undefined)?.stack === "string";
}

function getErrorCode(error: unknown): string {
  const { code } = (error ?? {}) as { code?: unknown };
  return typeof code === "string" ? code : "";
}

export function isNetworkError(error: Error): boolean {
  const { name, message, cause } = error;
  // React and Next.js set this property on control-flow errors.
  if ("digest" in error) return false;
  // Compare by name because the error may come from another realm.
  if (name === "TypeError") return !BUG_MESSAGE_PATTERN.test(message);
  return (
    NETWORK_MESSAGE_PATTERN.test(`${name} ${message}`) ||
    [error, cause].some((errorOrCause) => SYSTEM_CODE_PATTERN.test(getErrorCode(errorOrCause)))
  );
}

/**
 * Whether the word looks like an owner token or script digest. Any text that quotes a command contains one of these.
 * Lock names aren't secret.
 */
function looksLikeSecret(word: string): boolean {
  return word.length === 40 || (word.length === 22 && word !== word.toLowerCase());
}

/** An error with more parts than this, such as one that references a socket, is assumed to contain a secret. */
const MAX_INSPECTED_VALUES = 500;

function containsSecretDeep(
  value: unknown,
  secrets: readonly string[],
  visitedObjects = new Set<unknown>(),
): boolean {
  if (typeof value === "string") return secrets.some((secret) => value.includes(secret));
  if (typeof value !== "object" || value === null || visitedObjects.has(value)) return false;
  visitedObjects.add(value);
  const nestedValues: unknown[] = [(value as Error).message];
  for (const name of Object.getOwnPropertyNames(value))
    nestedValues.push((value as Record<string, unknown>)[name]);
  if (value instanceof Headers) nestedValues.push(...value.values());
  return (
    visitedObjects.size + nestedValues.length > MAX_INSPECTED_VALUES ||
    nestedValues.some((nestedValue) => containsSecretDeep(nestedValue, secrets, visitedObjects))
  );
}
