import { cloneOf } from "../runs/results/clone.ts";
import { ReadResponse } from "../runs/results/codecs.ts";
import { headersToStore, readUpTo } from "../runs/results/read-response.ts";

/**
 * Reads a clone of the response so the caller can still read the original.
 *
 * @throws Error explaining why the response can't be stored.
 */
export async function copyResponse(
  response: Response,
  maxBytes: number,
  signal: AbortSignal,
): Promise<ReadResponse> {
  const { status, statusText } = response;
  if (status < 200) throw new Error(`it is a Response with status ${status}`);
  if (response.bodyUsed) throw new Error("it is a Response whose body has been read");
  // The caller expects events as they happen, and the stream may never end.
  if (response.headers.get("content-type")?.toLowerCase().startsWith("text/event-stream"))
    throw new Error("it is an event stream");
  if (response.body !== null && typeof response.body.getReader !== "function")
    throw new Error("it is a library's Response, not a native one");
  const { body } = cloneOf(response);
  const taken = await readUpTo(body, maxBytes, signal);
  if ("whole" in taken)
    return new ReadResponse({ status, statusText, headers: headersToStore(response) }, body && taken.whole);
  // Not awaited, because canceling a clone doesn't settle until the original also ends.
  taken.longer.cancel().catch(() => {});
  throw new Error(`it is a Response larger than ${maxBytes} bytes`);
}
