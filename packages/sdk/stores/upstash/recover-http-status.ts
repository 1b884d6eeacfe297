import { systemClock } from "../../core/clock.ts";
import { buildPostRequest, fetchText } from "../../core/store/http-request.ts";
import { isProxyError } from "../../core/store/server-error.ts";

/** A proxy may use one message for different statuses, so a status only applies while its message keeps coming. */
const STATUS_CACHE_TTL_MS = 10_000;

/** A REST server that can be reached without the `@upstash/redis` client. */
export interface RestEndpoint {
  readonly fetch: typeof globalThis.fetch;
  readonly url: string;
  readonly token: string;
}

/** Returns the status behind the server's message in a client error, if it's a temporary failure (429 or 5xx). */
export type FindStatus = (errorMessage: string, signal: AbortSignal) => Promise<number | undefined>;

/**
 * Recovers the HTTP status that `@upstash/redis` omits from its errors. Each proxy words its errors differently, so
 * only the status tells an outage from a permanent failure. A failure that isn't about the command affects a `PING` too,
 * so this sends one, and remembers the result for later attempts.
 */
export function createStatusFinder({ fetch, url, token }: RestEndpoint): FindStatus {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  // Not a promise, because a Worker's requests can't await each other's I/O.
  let cachedStatus: { readonly line: string; readonly status: number; seenAt: number } | undefined;
  return async (errorMessage, signal) => {
    if (cachedStatus && systemClock.now() - cachedStatus.seenAt > STATUS_CACHE_TTL_MS)
      cachedStatus = undefined;
    if (errorMessage !== cachedStatus?.line && isProxyError(errorMessage)) {
      const response = await fetchText(fetch, url, buildPostRequest(headers, '["PING"]', signal)).catch(
        () => {},
      );
      // The PING bypasses the client's middleware, so a different message may have a different cause.
      if (response && "status" in response && parseErrorMessage(response.text) === errorMessage)
        cachedStatus = { line: errorMessage, status: response.status, seenAt: 0 };
    }
    if (errorMessage !== cachedStatus?.line) return undefined;
    cachedStatus.seenAt = systemClock.now();
    return cachedStatus.status === 429 || cachedStatus.status >= 500 ? cachedStatus.status : undefined;
  };
}

/** Reads a body as the client does, which reports JSON without an `error` as "undefined". */
function parseErrorMessage(text: string): string | undefined {
  try {
    return String(JSON.parse(text).error);
  } catch {
    return undefined;
  }
}
