import type { IncomingMessage } from "node:http";
import type { Bytes } from "../body-streams.ts";
import { bodyTooLargeProblem } from "../request-head-and-body.ts";

/**
 * Reads an unparsed body and puts it back for the handler.
 *
 * @throws Problem 413 if the body exceeds `maxBytes`; the signal's reason if the client disconnects first.
 */
export function peekBody(request: IncomingMessage, maxBytes: number, signal: AbortSignal): Promise<Bytes> {
  const chunks: Buffer[] = [];
  let bodyByteCount = 0;
  return new Promise((resolve, reject) => {
    /** Returns true when done. Reads and unshifts in one step, because nothing can be put back after `end` fires. */
    function readAvailableChunks(): boolean {
      while (request.readableLength > 0) {
        const chunk: Buffer = request.read();
        chunks.push(chunk);
        bodyByteCount += chunk.length;
      }
      if (bodyByteCount <= maxBytes && !isBodyComplete(request)) return false;
      request.off("readable", readAvailableChunks);
      if (bodyByteCount > maxBytes) {
        request.resume();
        reject(bodyTooLargeProblem(maxBytes));
      } else {
        const body = Buffer.concat(chunks);
        request.unshift(body);
        resolve(new Uint8Array(body));
      }
      return true;
    }
    signal.throwIfAborted();
    signal.addEventListener("abort", () => reject(signal.reason));
    if (!readAvailableChunks()) request.on("readable", readAvailableChunks);
  });
}

/**
 * Whether the whole body has arrived. `request.complete` doesn't work here, because it reports this only for HTTP/1
 * requests, and test mocks don't set it.
 */
export function isBodyComplete(request: IncomingMessage): boolean {
  return Reflect.get(request, "_readableState").ended;
}
