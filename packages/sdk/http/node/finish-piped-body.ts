import type { ServerResponse } from "node:http";
import type { Readable } from "node:stream";
import { overrideMembers } from "./patch-response-object.ts";

// A hook such as compression can turn a whole body into a stream, which Fastify destroys if the client leaves. That
// stream can't stop early by itself, so it's read to its end for the retry.

/**
 * Keeps the source flowing into the response after a disconnect. Returns a function that lets it be destroyed again.
 *
 * @param isClosed - Whether the client has left. From then on, `response.write` must not report backpressure.
 */
export function finishPipedBody(
  source: Readable,
  response: ServerResponse,
  isClosed: () => boolean,
): () => void {
  const destroy = source.destroy.bind(source);
  let isNeeded = true;
  const restoreDestroy = overrideMembers(source, {
    destroy: (error?: Error) => (error || source.readableEnded || !isClosed() ? destroy(error) : source),
  });
  // Node unpipes the source in a later listener.
  response.once("close", () =>
    process.nextTick(() => isNeeded && !source.readableEnded && source.unpipe(response).pipe(response)),
  );
  return () => {
    isNeeded = false;
    restoreDestroy();
    if (isClosed()) destroy();
  };
}
