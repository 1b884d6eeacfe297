import type { IncomingMessage } from "node:http";
import { overrideMembers } from "./patch-response-object.ts";

// When the client disconnects, Node discards an unread body and parsers skip the request. The handler would then fail
// even though the whole request arrived, and its error response would use up the key.

/** Keeps a fully received body readable after the client disconnects. Returns an undo function. */
export function preserveRequestBody(request: IncomingMessage): () => void {
  if (!request.readable) return () => {};
  const destroy = request.destroy.bind(request);
  let deferredDestroy: (() => void) | undefined;

  function stopPreserving(): void {
    const pendingDestroy = deferredDestroy;
    deferredDestroy = undefined;
    restoreDestroy();
    pendingDestroy?.();
  }

  const restoreDestroy = overrideMembers(request, {
    destroy(error?: Error) {
      const wouldDiscardBody =
        request.socket?.destroyed && request.readableLength > 0 && isBodyComplete(request);
      if (deferredDestroy || !wouldDiscardBody) {
        // The body was fully read, or the handler doesn't want the rest.
        stopPreserving();
        return destroy(error);
      }
      const restoreSocket = overrideMembers(request.socket, { readable: true });
      deferredDestroy = () => {
        restoreSocket();
        destroy(request.readableEnded ? undefined : error);
      };
      return request;
    },
  });
  return stopPreserving;
}

/**
 * Whether the whole body has arrived. `request.complete` doesn't work here, because it reports this only for HTTP/1
 * requests, and test mocks don't set it.
 */
export function isBodyComplete(request: IncomingMessage): boolean {
  return Reflect.get(request, "_readableState").ended;
}
