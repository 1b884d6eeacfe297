/**
 * Aborts `stream` when the client of a request disconnects.
 *
 * A response's stream outlives its handler. In Node, the signal of a `Request` never aborts once that object has been
 * garbage-collected, so holding the signal is not enough. The listener on `stream` holds the request until the end.
 */
export function endOnDisconnect(request: Pick<Request, "signal">, stream: AbortController): void {
  const end = () => stream.abort();
  stream.signal.addEventListener("abort", () => request.signal.removeEventListener("abort", end));
  request.signal.addEventListener("abort", end);
  if (request.signal.aborted) end();
}
