import { type HoldfastError, hasCode } from "../errors.ts";
import type { FirstRequest } from "./first-request.ts";

// The code `unavailable` also covers rate limits, overload, and setup mistakes, where other callers may still hold locks.
// Only the message distinguishes them. The patterns list known outages, so an unknown or reworded error fails closed.

/** Captures the last failure of a request that the store gave up on. */
const GAVE_UP = /^(?:lock : )?the lock store did not answer \(\d+ tr(?:y|ies)\): (.*)/;

/** How that failure starts during an outage. */
const DOWN = [
  /^(no answer within|there was no time left|there was no reply|the client's command timeout)/,
  /^the connection failed( \((ECONN[A-Z]+|EPIPE|ETIMEDOUT|EHOSTUNREACH|UND_ERR_(SOCKET|[A-Z]+_TIMEOUT))\))?\./,
  // Not 530, which is what a Worker gets for an unknown host.
  /^HTTP (50[0234]|52[0-4])( \((The lock store does not answer|The service is about to stop)\))?\./,
  /^another server answered in its place/,
  // "internal error" is also how a missing class export shows up.
  /^the Durable Object failed: (?!internal error)/,
];

/** Redis is running, but it can't grant or renew anyone's lock. `READONLY` can mean that the URL points to a replica. */
const NOT_SERVING = /(failed \(|service: )(LOADING|CLUSTERDOWN|MASTERDOWN|MISCONF|NOREPLICAS)\b/;

/** A quorum without a majority, where no node rejected the request or is waiting to join. */
const NO_MAJORITY = /nodes of the quorum voted in time\. [^;]*: no answer\.$/;

/** Below the shortest time limit of a check, and above a typical round trip. */
const NODE_TIMEOUT_MS = 450;

/** How runtimes describe a wrong host, certificate, or port in the errors of `fetch`. */
const WRONG_URL =
  /ENOTFOUND|EAI_AGAIN|getaddrinfo|dns (error|lookup)|certificate|_(CERT|SSL|TLS)_|bad port|FailedToOpenSocket/i;

/** Whether the database rejected the request because it's full or out of quota. */
export function isExhausted(error: unknown): error is HoldfastError {
  return hasCode(error, "refused") && (error.reason === "quota" || error.reason === "out-of-memory");
}

/** Whether the request that just failed with `error` suggests that the database is down. */
export function isDown(error: unknown, request: FirstRequest): error is HoldfastError {
  if (!hasCode(error, "unavailable", "refused") || hasWrongUrl(error.cause)) return false;
  const message = withoutName(error);
  if (NO_MAJORITY.test(message)) {
    // A quorum says "no answer" for a rate-limited node too, so require a failed connection or a timeout.
    const isUnreachable = error.cause !== undefined || request.elapsedMs() >= NODE_TIMEOUT_MS;
    return isUnreachable && !request.gotErrorResponse;
  }
  const [, failure = ""] = GAVE_UP.exec(message) ?? [];
  return NOT_SERVING.test(message) || DOWN.some((pattern) => pattern.test(failure));
}

/** Whether a timeout may be hiding earlier error responses, because the last retry had too little time. */
export function timedOutAfterRetries(error: HoldfastError): boolean {
  return /\(\d+ tries\): (no answer within|there was no time left)/.test(withoutName(error));
}

/** Lock names can come from user input, so they must not affect the match. */
function withoutName({ message, lock = "" }: HoldfastError): string {
  return message.replace(JSON.stringify(lock), "");
}

function hasWrongUrl(error: unknown, depth = 3): boolean {
  if (!error || depth === 0) return false;
  const { code, message, cause } = error as Error & { readonly code?: unknown };
  return WRONG_URL.test(`${code} ${message}`) || hasWrongUrl(cause, depth - 1);
}
