import { cloneAndRetain } from "../runs/results/clone-request-or-response.ts";
import { type Bytes, readBodyUpTo } from "./body-streams.ts";

type Body = ReadableStream<Bytes>;

// A stream's producer often stops when the client leaves, and then closes the stream normally. The body looks complete,
// so after a disconnect, only a body that was made from a string or bytes can be trusted.

/** Call it before reading the body. Call its result afterward to learn whether the body may have been cut short. */
export function watchForPartialBody(response: Response, signal: AbortSignal): () => Promise<boolean> {
  if (!signal.aborted) return async () => signal.aborted;
  const { body } = cloneAndRetain(response);
  const mayBePartial = body ? isWrittenInPieces(body, response.headers).catch(() => true) : false;
  return async () => mayBePartial;
}

/** No larger body is ever stored. */
const MAX_INSPECTED_BYTES = 524_288;

async function isWrittenInPieces(body: Body, headers: Headers): Promise<boolean> {
  // Cancel the clone in the end, or it would buffer everything that's read from the original.
  const cancel = (stream: Pick<Body, "cancel">) => void stream.cancel().catch(() => {});
  // Node and workerd turn a string or bytes into a byte stream.
  if (isByteStream(new Response("text").body as Body)) {
    const isFixed = isByteStream(body);
    cancel(body);
    return !isFixed;
  }
  // Bun and Deno don't. There, trust JSON that parses, and a page or plain text that comes in one piece.
  const type = headers.get("content-type") ?? "text/plain";
  if (/\bjson\b/i.test(type)) {
    const json = await readBodyUpTo(body, MAX_INSPECTED_BYTES);
    if ("whole" in json) JSON.parse(new TextDecoder().decode(json.whole));
    else cancel(json.longer);
    return !("whole" in json);
  }
  const reader = body.getReader();
  try {
    return !/^text\/(plain|html)\b/i.test(type) || (await reader.read()).done || !(await reader.read()).done;
  } finally {
    cancel(reader);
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
