import { cloneAndRetain } from "../runs/results/clone-request-or-response.ts";
import { headersToStore, readBodyUpTo } from "../runs/results/read-response.ts";
import { BufferedResponse } from "../runs/results/value-codecs.ts";

/**
 * Reads a clone of the response so the caller can still read the original.
 *
 * @throws Error explaining why the response can't be stored.
 */
export async function copyResponse(
  response: Response,
  maxBytes: number,
  signal: AbortSignal,
): Promise<BufferedResponse> {
  const { status, statusText } = response;
  if (status < 200) throw new Error(`it is a Response with status ${status}`);
  if (response.bodyUsed) throw new Error("it is a Response whose body has been read");
  // The caller expects events as they happen, and the stream may never end.
  if (response.headers.get("content-type")?.toLowerCase().startsWith("text/event-stream"))
    throw new Error("it is an event stream");
  if (response.body !== null && typeof response.body.getReader !== "function")
    throw new Error("it is a library's Response, not a native one");
  const { body } = cloneAndRetain(response);
  const bufferedBody = await readBodyUpTo(body, maxBytes, signal);
  if ("whole" in bufferedBody)
    return new BufferedResponse(
      { status, statusText, headers: headersToStore(response) },
      body && bufferedBody.whole,
    );
  // Not awaited, because canceling a clone doesn't settle until the original also ends.
  bufferedBody.longer.cancel().catch(() => {});
  throw new Error(`it is a Response larger than ${maxBytes} bytes`);
}
