import { parseUrl } from "../../core/parse-url.ts";
import { sendAroundStalls } from "../../core/store/stalled-connections.ts";
import type { UpstashRequest, UpstashRequester } from "./read-your-writes-token.ts";

const RESPONSE_ERROR_NAME = /^(Upstash|SyntaxError)/;

/**
 * Sends a request through the client, avoiding connections that have gone silent.
 *
 * @param origin - Undefined for a custom requester, which manages its own connections.
 */
export async function requestAroundStalls(
  requester: UpstashRequester,
  origin: string | undefined,
  request: UpstashRequest,
): Promise<unknown> {
  // Middleware can throw, or return a plain value.
  const send = async () => requester.request(request);
  if (origin === undefined) return send();
  const { reply } = await sendAroundStalls(origin, request.signal, async (connectionInit) => {
    const reply = connectionInit ? withFetchInit(origin, connectionInit, send) : send();
    // The client throws for a response such as NOSCRIPT, and makes up a response after an abort.
    await reply.catch((error) => RESPONSE_ERROR_NAME.test(error?.name) || Promise.reject(error));
    request.signal.throwIfAborted();
    return { reply };
  });
  return reply;
}

/**
 * Adds options to the `fetch` call that `send` makes to `origin`. The client accepts neither a `fetch` nor these
 * options, and bypassing it would skip middleware that may rewrite keys. But it calls the global `fetch` before its
 * first `await`, so this replaces the global only until `send` returns, and no unrelated code runs in between.
 */
function withFetchInit<T>(origin: string, extraInit: RequestInit, send: () => T): T {
  const original = globalThis.fetch;
  const replacement: typeof fetch = (input, init) =>
    original(input, parseUrl(String(input))?.origin === origin ? { ...init, ...extraInit } : init);
  // Unlike an assignment, this doesn't throw if the global is read-only.
  Reflect.set(globalThis, "fetch", replacement);
  try {
    return send();
  } finally {
    Reflect.set(globalThis, "fetch", original);
  }
}
