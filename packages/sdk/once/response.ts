import { cloneOf } from "../runs/results/clone.ts";
import { ReadResponse } from "../runs/results/codecs.ts";
import { headersToStore, readUpTo } from "../runs/results/read-response.ts";

/**
 * Reads a copy of a response, so that its caller can still read the original.
 *
 * @throws Error that says why it cannot be stored.
 */
export async function copyResponse(
  response: Response,
  maxBytes: number,
  signal: AbortSignal,
): Promise<ReadResponse> {
  const { status, statusText } = response;
  if (status < 200) throw new Error(`it is a Response with the status ${status}`);
  if (response.bodyUsed) throw new Error("it is a Response whose body has been read");
  // Its caller expects each event when it happens, and it may never end.
  if (response.headers.get("content-type")?.toLowerCase().startsWith("text/event-stream"))
    throw new Error("it is a stream of events");
  if (response.body !== null && typeof response.body.getReader !== "function")
    throw new Error("it is a Response of a library, not of the platform");
  const { body } = cloneOf(response);
  const taken = await readUpTo(body, maxBytes, signal);
  if ("whole" in taken)
    return new ReadResponse({ status, statusText, headers: headersToStore(response) }, body && taken.whole);
  // Not awaited: cancelling a copy settles only when the original has ended, too.
  taken.longer.cancel().catch(() => {});
  throw new Error(`it is a Response of more than ${maxBytes} bytes`);
}
