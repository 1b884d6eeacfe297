import { type HoldfastError, hasCode, OutageError } from "../errors.ts";

/** How runtimes describe a wrong host, certificate, or port, or a process that's out of file descriptors. */
const CLIENT_SIDE_ERROR_PATTERN =
  /ENOTFOUND|EAI_AGAIN|getaddrinfo|dns (error|lookup)|certificate|_(CERT|SSL|TLS)_|bad port|FailedToOpenSocket|E[MN]FILE/i;

export function isOutOfQuotaOrMemory(error: unknown): error is HoldfastError {
  return hasCode(error, "refused") && (error.reason === "quota" || error.reason === "out-of-memory");
}

/**
 * A problem on the caller's side, such as a DNS error, doesn't count as an outage, because other clients may still
 * reach the database and hold the lock.
 */
export function isStoreDown(error: unknown): error is HoldfastError {
  return error instanceof OutageError && !isClientSideError(error.cause);
}

function isClientSideError(error: unknown, maxCauseDepth = 3): boolean {
  if (!error || maxCauseDepth === 0) return false;
  const { code, message, cause } = error as Error & { readonly code?: unknown };
  return CLIENT_SIDE_ERROR_PATTERN.test(`${code} ${message}`) || isClientSideError(cause, maxCauseDepth - 1);
}
