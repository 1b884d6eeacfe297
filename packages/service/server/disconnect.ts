/**
 * Aborts `stream` when the client disconnects.
 *
 * A response stream outlives its handler. In Node, a `Request`'s signal never aborts once the request is
 * garbage-collected, so keeping the signal isn't enough. The listener on `stream` keeps the request alive until the
 * stream ends.
 */
export function endOnDisconnect(request: Pick<Request, "signal">, stream: AbortController): void {
  const end = () => stream.abort();
  stream.signal.addEventListener("abort", () => request.signal.removeEventListener("abort", end));
  request.signal.addEventListener("abort", end);
  if (request.signal.aborted) end();
}
