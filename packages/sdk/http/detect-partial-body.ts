import { cloneAndRetain } from "../runs/results/clone-request-or-response.ts";

// A stream's producer often stops when the client leaves, and then closes the stream normally. The body looks complete,
// so after a disconnect, only a body that was made from a string or bytes can be trusted.

/** Call it before reading the body. Call its result afterward to learn whether the body may have been cut short. */
export function watchForPartialBody(response: Response, signal: AbortSignal): () => Promise<boolean> {
  if (!signal.aborted) return async () => signal.aborted;
  const { body } = cloneAndRetain(response);
  const mayBePartial = body ? isWrittenInPieces(body).catch(() => true) : false;
  return async () => mayBePartial;
}

async function isWrittenInPieces(body: ReadableStream): Promise<boolean> {
  // Node and workerd turn a string into a byte stream. Bun and Deno don't, but they deliver it as exactly one chunk.
  const isKindKnown = isByteStream(new Response("text").body as ReadableStream);
  const isFixed = isByteStream(body);
  const reader = body.getReader();
  try {
    return isKindKnown ? !isFixed : (await reader.read()).done || !(await reader.read()).done;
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
