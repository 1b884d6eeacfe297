import { cloneAndRetain } from "../runs/results/clone-request-or-response.ts";

// A stream's producer often stops when the client leaves, and then closes the stream normally. The body looks complete,
// so after a disconnect, only a body that was made from a string or bytes can be trusted.

/** Call it before reading the body. Call its result afterward to learn whether the body may have been cut short. */
export function watchForPartialBody(response: Response, signal: AbortSignal): () => Promise<boolean> {
  if (!signal.aborted) return async () => signal.aborted;
  const { body } = cloneAndRetain(response);
  const mayBePartial = body ? isWrittenInPieces(body, response.headers).catch(() => true) : false;
  return async () => mayBePartial;
}

async function isWrittenInPieces(body: ReadableStream, headers: Headers): Promise<boolean> {
  const isFixed = isByteStream(body);
  const reader = body.getReader();
  try {
    // Node and workerd turn a string or bytes into a byte stream.
    if (isByteStream(new Response("text").body as ReadableStream)) return !isFixed;
    // Bun and Deno don't. There, trust only the usual types of string, and only in one piece.
    const isUsualType = /\bjson\b|^text\/(plain|html)\b/i.test(headers.get("content-type") ?? "text/plain");
    return !isUsualType || (await reader.read()).done || !(await reader.read()).done;
  } finally {
    // Cancel the clone, or it would buffer everything that's read from the original.
    reader.cancel().catch(() => {});
  }
}

function isByteStream(body: ReadableStream): boolean {
  try {
    body.getReader({ mode: "byob" }).releaseLock();
    return true;
  } catch {
    return false;
  }
}
