import { fetchText, postRequest } from "../../core/store/exchange.ts";
import { isProxyError } from "../../core/store/server-error.ts";

/** A REST server that can be reached without the `@upstash/redis` client. */
export interface Endpoint {
  readonly fetch: typeof globalThis.fetch;
  readonly url: string;
  readonly token: string;
}

/** Returns the status behind the server's message in a client error, if it's a temporary failure (429 or 5xx). */
export type FindStatus = (line: string, signal: AbortSignal) => Promise<number | undefined>;

/**
 * Recovers the HTTP status that `@upstash/redis` omits from its errors. Each proxy words its errors differently, so
 * only the status tells an outage from a permanent failure. A failure that isn't about the command affects a `PING` too,
 * so this sends one, and remembers the result for later attempts.
 */
export function createStatusFinder({ fetch, url, token }: Endpoint): FindStatus {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  // Not a promise, because a Worker's requests can't await each other's I/O.
  let last: { readonly line: string; readonly status: number } | undefined;
  return async (line, signal) => {
    if (line !== last?.line && isProxyError(line)) {
      const response = await fetchText(fetch, url, postRequest(headers, '["PING"]', signal)).catch(() => {});
      if (response && "status" in response) {
        const { status, text } = response;
        // The PING bypasses the client's middleware, so a different message may have a different cause.
        if ((status === 429 || status >= 500) && messageIn(text) === line) last = { line, status };
      }
    }
    return line === last?.line ? last.status : undefined;
  };
}

/** Reads a body as the client does, which reports JSON without an `error` as "undefined". */
function messageIn(text: string): string | undefined {
  try {
    return String(JSON.parse(text).error);
  } catch {
    return undefined;
  }
}
