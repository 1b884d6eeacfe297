import type { IncomingMessage } from "node:http";
import { overlay } from "./overlay.ts";

// Node drops an unread body when its client leaves, and parsers skip such a request. The handler would then use up the
// key on an error, although all of the request had arrived.

/** Keeps a body that has arrived whole readable after its client has left. Returns the function that ends this. */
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
        // All of the body has been read, or the handler wants no more of it.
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

/** `complete` says this only in HTTP/1, and not for the stand-ins of tests. */
export function hasAllArrived(request: IncomingMessage): boolean {
  return Reflect.get(request, "_readableState").ended;
}
