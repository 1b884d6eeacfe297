import { type Answer, fetchText, postRequest } from "../../core/store/exchange.ts";
import { isUnknownError } from "../../core/store/server-error.ts";

/** A REST server that can be reached without the `@upstash/redis` client. */
export interface Endpoint {
  readonly fetch: typeof globalThis.fetch;
  readonly url: string;
  readonly token: string;
}

/**
 * Recovers the HTTP status that `@upstash/redis` omits from its errors. Each proxy words its errors differently, so
 * only the status tells an outage from a permanent failure. A failure that isn't about the command affects a `PING` too,
 * so this sends one, which Upstash doesn't bill.
 *
 * @param line - The server's message in the client's error.
 * @returns The response, if it reports a temporary failure (429 or 5xx) or a rejected token (401 or 403).
 */
export async function findHiddenStatus(
  { fetch, url, token }: Endpoint,
  line: string,
  signal: AbortSignal,
): Promise<Answer | undefined> {
  if (!isUnknownError(line)) return undefined;
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const response = await fetchText(fetch, url, postRequest(headers, '["PING"]', signal)).catch(() => {});
  if (!response || "retry" in response) return undefined;
  const { status, text } = response;
  // The PING bypasses the client's middleware and may lack its credentials, so trust a rejection only if it's the same.
  const isRejected = (status === 401 || status === 403) && text.includes(JSON.stringify(line));
  return isRejected || status === 429 || status >= 500 ? response : undefined;
}
