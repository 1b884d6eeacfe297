import type { IncomingMessage } from "node:http";
import type { Bytes } from "../bodies.ts";
import { bodyTooLarge } from "../request.ts";
import { isBodyComplete } from "./preserve-request-body.ts";

/**
 * Reads an unparsed body and puts it back for the handler.
 *
 * @throws Problem 413 if the body exceeds `maxBytes`; the signal's reason if the client disconnects first.
 */
export function peekBody(request: IncomingMessage, maxBytes: number, signal: AbortSignal): Promise<Bytes> {
  const chunks: Buffer[] = [];
  let length = 0;
  return new Promise((resolve, reject) => {
    /** Returns true when done. Reads and unshifts in one step, because nothing can be put back after `end` fires. */
    function readAvailable(): boolean {
      while (request.readableLength > 0) {
        const chunk: Buffer = request.read();
        chunks.push(chunk);
        length += chunk.length;
      }
      if (length <= maxBytes && !isBodyComplete(request)) return false;
      request.off("readable", readAvailable);
      if (length > maxBytes) {
        request.resume();
        reject(bodyTooLarge(maxBytes));
      } else {
        const body = Buffer.concat(chunks);
        request.unshift(body);
        resolve(new Uint8Array(body));
      }
      return true;
    }
    signal.throwIfAborted();
    signal.addEventListener("abort", () => reject(signal.reason));
    if (!readAvailable()) request.on("readable", readAvailable);
  });
}
