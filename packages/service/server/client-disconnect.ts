/**
 * Aborts `streamController` when the client disconnects.
 *
 * A response stream outlives its handler. In Node, a `Request`'s signal never aborts once the request is
 * garbage-collected, so keeping the signal isn't enough. The listener on `streamController` keeps the request alive
 * until the stream ends.
 */
export function endOnDisconnect(request: Pick<Request, "signal">, streamController: AbortController): void {
  const abortStream = () => streamController.abort();
  streamController.signal.addEventListener("abort", () =>
    request.signal.removeEventListener("abort", abortStream),
  );
  request.signal.addEventListener("abort", abortStream);
  if (request.signal.aborted) abortStream();
}
