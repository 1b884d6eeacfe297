import type { IncomingMessage } from "node:http";
import { overrideMembers } from "./patch-response-object.ts";
import { isBodyComplete } from "./peek-request-body.ts";

// When the client disconnects, Node discards an unread body and parsers skip the request. The handler would then fail
// even though the whole request arrived, and its error response would use up the key.

/** Keeps a fully received body readable after the client disconnects. Returns an undo function. */
export function preserveRequestBody(request: IncomingMessage): () => void {
  const { socket } = request;
  if (!request.readable || !socket?.once || request.httpVersionMajor !== 1) return () => {};
  const destroy = request.destroy.bind(request);
  let deferredDestroy: (() => void) | undefined;
  let restoreSocket: (() => void) | undefined;

  /** Returns whether there's a body to keep. Parsers skip a request whose socket isn't readable. */
  function keepSocketReadable(): boolean {
    if (request.readableLength === 0 || !isBodyComplete(request)) return false;
    restoreSocket ??= overrideMembers(socket, { readable: true });
    return true;
  }

  function stopPreserving(): void {
    const pendingDestroy = deferredDestroy;
    deferredDestroy = undefined;
    socket.off("end", keepSocketReadable);
    restoreSocket?.();
    restoreDestroy();
    pendingDestroy?.();
  }

  // The socket stops being readable before it closes.
  if (socket.readableEnded || socket.destroyed) keepSocketReadable();
  else socket.once("end", keepSocketReadable);
  const restoreDestroy = overrideMembers(request, {
    destroy(error?: Error) {
      if (!deferredDestroy && socket.destroyed && keepSocketReadable()) {
        deferredDestroy = () => destroy(request.readableEnded ? undefined : error);
        process.nextTick(announceDisconnect, request);
        return request;
      }
      // The body was fully read, or the handler doesn't want the rest.
      stopPreserving();
      return destroy(error);
    },
  });
  return stopPreserving;
}

/** Emits the events that `destroy` would have, unless a parser is reading the body and would give up on seeing them. */
function announceDisconnect(request: IncomingMessage): void {
  if (request.destroyed || request.listenerCount("data") + request.listenerCount("readable") > 0) return;
  for (const event of ["aborted", "close"]) {
    const listeners = request.listeners(event) as (() => void)[];
    request.emit(event);
    // The real `destroy` emits the event again.
    for (const listener of listeners) request.off(event, listener);
  }
}
