import { createLocks, LockTimeoutError, lockedResponse } from "holdfast";

const slots = createLocks().semaphore("partner-api", { permits: 5 });

/**
 * Streams a partner's events to your own client, and holds one of five permits until the body ends or the client
 * disconnects. A stream loses its permit after five minutes and ends with an error, unless you add
 * `renew: { maxHoldMs }` to `options`. In a Worker, also enable `request.signal`, as described in
 * docs/start/platforms/cloudflare-worker.md.
 */
export function forwardEvents(request: Request, url: string) {
  // Until the handler returns, Next.js only reports a disconnect through `request.signal`. Any abort of that signal ends
  // the stream, including a timeout.
  const options = { waitMs: 0, signal: request.signal, cancelOnDisconnect: true };
  return lockedResponse(slots, options, ({ signal }) =>
    // The client may disconnect before the partner sends its headers.
    fetch(url, { signal: AbortSignal.any([signal, request.signal]) }),
  ).catch((error) => {
    if (error instanceof LockTimeoutError) return new Response("Too many open streams.", { status: 429 });
    if (error === request.signal.reason) return new Response(null, { status: 499 }); // the client disconnected
    throw error;
  });
}
