import type { IncomingMessage } from "node:http";
import { overlay } from "./override-members.ts";

// When the client disconnects, Node discards an unread body and parsers skip the request. The handler would then fail
// even though the whole request arrived, and its error response would use up the key.

/** Keeps a fully received body readable after the client disconnects. Returns an undo function. */
export function keepBody(request: IncomingMessage): () => void {
  if (!request.readable) return () => {};
  const destroy = request.destroy.bind(request);
  let catchUp: (() => void) | undefined;

  function stop(): void {
    const withheld = catchUp;
    catchUp = undefined;
    uncover();
    withheld?.();
  }

  const uncover = overlay(request, {
    destroy(error?: Error) {
      const isDropping = request.socket?.destroyed && request.readableLength > 0 && hasAllArrived(request);
      if (catchUp || !isDropping) {
        // The body was fully read, or the handler doesn't want the rest.
        stop();
        return destroy(error);
      }
      const showClosed = overlay(request.socket, { readable: true });
      catchUp = () => {
        showClosed();
        destroy(request.readableEnded ? undefined : error);
      };
      return request;
    },
  });
  return stop;
}

/**
 * Whether the whole body has arrived. `request.complete` doesn't work here, because it reports this only for HTTP/1
 * requests, and test mocks don't set it.
 */
export function hasAllArrived(request: IncomingMessage): boolean {
  return Reflect.get(request, "_readableState").ended;
}
