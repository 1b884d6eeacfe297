import { processVariables, readVariable } from "../platform.ts";
import { explained, MIN_SECRET_LENGTH, platformWords } from "./redact.ts";
import type { TryFailure } from "./retry.ts";

/** Messages of a `TypeError` caused by a bug. `fetch` uses the same class for network failures. */
const BUG =
  /\bis (not (a|an|defined|iterable)\b|undefined|null)|^(Cannot (read|set|convert|destructure)|can't access|Illegal invocation|Invalid |Failed to parse URL)/;

/** Messages of network failures, for platforms and polyfills that do not use `TypeError`. */
const NETWORK = /network|connection|socket|time.?out|abort|fetch failed|unable to connect|internal error/i;

/** An error code of the operating system or of Node's `fetch`, such as ECONNRESET. */
const SYSTEM_CODE = /^(E[A-Z_]+|UND_ERR_\w+)$/;

/** The parts of a request that no error may contain. */
export interface Sent {
  readonly token: string;
  readonly body: string;
  /** @internal Masked in messages, but allowed in a `cause`. */
  readonly url?: string;
}

/**
 * Handles an error thrown by `fetch`, or by a client that calls it. Returns a network failure, so that the request is
 * retried, and rethrows anything else unchanged: Next.js throws to mark a page as dynamic, runtimes throw where
 * requests are not allowed, and code has bugs.
 */
export function fetchFailure(error: unknown, sent: Sent): TryFailure {
  const failure = networkFailure(error, sent);
  if (failure.cause && !isNetworkError(error as Error)) throw error;
  return failure;
}

/** Node's `fetch` could not reach the server. Where only a proxy can, that is why. */
const UNREACHED = /^(ENOTFOUND|EAI_AGAIN|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|UND_ERR_CONNECT_TIMEOUT)$/;

/** A failed connection. The error is quoted and becomes the `cause`, unless it contains a secret from the request. */
export function networkFailure(error: unknown, sent: Sent): TryFailure {
  const cause = isError(error) && !containsSecret(error, sent) ? error : undefined;
  // The code cannot contain a secret, so it is always shown.
  const code = findCode((error as Error | undefined)?.cause);
  const advice =
    UNREACHED.test(code) && ignoresProxy() ? "; with HTTPS_PROXY, Node.js needs NODE_USE_ENV_PROXY=1" : "";
  const text = connectionFailed(code, cause, [sent.token, sent.body, sent.url ?? ""]);
  return { retry: "network", text: text + advice, cause };
}

/** Describes a failed connection with its system error code and the platform's explanation. */
export function connectionFailed(code: string, error: Error | undefined, sent: readonly string[]): string {
  const hasCode = /^[A-Z_]+$/.test(code);
  // Node says only "fetch failed" and explains in the `cause`, often by repeating the code.
  const explanations = [error, error?.cause as Error | undefined]
    .filter((one) => one?.message !== "fetch failed")
    .map((one) => platformWords(one?.message, sent))
    .filter((words) => words && !(hasCode && words.includes(code)));
  return explained(`the connection failed${hasCode ? ` (${code})` : ""}`, explanations.join(": "));
}

/** Whether the error, or anything it references, contains the request's token or an owner token. */
export function containsSecret(error: unknown, { token, body }: Sent): boolean {
  const secrets = body.split(/[^\w-]+/).filter(isSecret);
  if (token.length >= MIN_SECRET_LENGTH) secrets.push(token);
  return contains(error, secrets);
}

function ignoresProxy(): boolean {
  const isSet = (name: string) => readVariable(processVariables(), name) !== "";
  return (isSet("HTTPS_PROXY") || isSet("https_proxy")) && !isSet("NODE_USE_ENV_PROXY");
}

/** Checks a property instead of the class: in Jest, errors of `fetch` are not instances of the test's `Error`. */
function isError(error: unknown): error is Error {
  return typeof (error as Error | undefined)?.stack === "string";
}

function findCode(error: unknown): string {
  const { code } = (error ?? {}) as { code?: unknown };
  return typeof code === "string" ? code : "";
}

/** Whether the error comes from the network or the platform, so that another try may succeed. */
export function isNetworkError(error: Error): boolean {
  const { name, message, cause } = error;
  // React and Next.js mark the errors that they use as signals with this property.
  if ("digest" in error) return false;
  // Compares the name, since the error may come from another realm.
  if (name === "TypeError") return !BUG.test(message);
  return NETWORK.test(`${name} ${message}`) || [error, cause].some((one) => SYSTEM_CODE.test(findCode(one)));
}

/**
 * Whether the word looks like an owner token, or like the digest of a script. Any text that quotes a command contains
 * one of them. Names of locks are not secret.
 */
function isSecret(word: string): boolean {
  return word.length === 40 || (word.length === 22 && word !== word.toLowerCase());
}

/** An error with more parts, such as one that references a socket, is not shown. */
const MAX_PARTS = 500;

/** Whether the value, or anything that it references, contains one of the secrets. True if it has too many parts. */
function contains(value: unknown, secrets: readonly string[], seen = new Set<unknown>()): boolean {
  if (typeof value === "string") return secrets.some((secret) => value.includes(secret));
  if (typeof value !== "object" || value === null || seen.has(value)) return false;
  seen.add(value);
  const parts: unknown[] = [(value as Error).message];
  for (const name of Object.getOwnPropertyNames(value)) parts.push((value as Record<string, unknown>)[name]);
  if (value instanceof Headers) parts.push(...value.values());
  return seen.size + parts.length > MAX_PARTS || parts.some((part) => contains(part, secrets, seen));
}
