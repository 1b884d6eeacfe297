import { onAbort } from "../core/abort.ts";
import { ReadResponse } from "../runs/results/codecs.ts";

/** A cookie belongs to the first caller. The others describe one transfer, and the next one sets its own. */
const HEADERS_NOT_STORED = ["set-cookie", "content-length", "transfer-encoding", "connection", "keep-alive"];

/**
 * Reads a copy of a response, so that its caller can still read the original.
 *
 * @throws Error that says why it cannot be stored.
 */
export async function readResponse(
  response: Response,
  maxBytes: number,
  signal: AbortSignal,
): Promise<ReadResponse> {
  const { status, statusText, url } = response;
  if (status < 200) throw new Error(`it is a Response with the status ${status}`);
  if (response.bodyUsed) throw new Error("it is a Response whose body has been read");
  // Its caller expects each event when it happens, and it may never end.
  if (response.headers.get("content-type")?.toLowerCase().startsWith("text/event-stream"))
    throw new Error("it is a stream of events");
  // A response with a URL came from `fetch`, which has decompressed its body.
  const notStored = url === "" ? HEADERS_NOT_STORED : [...HEADERS_NOT_STORED, "content-encoding"];
  const headers = [...response.headers].filter(([name]) => !notStored.includes(name));
  if (response.body !== null && typeof response.body.getReader !== "function")
    throw new Error("it is a Response of a library, not of the platform");
  const { body } = response.clone();
  return new ReadResponse({ status, statusText, headers }, body && (await readBody(body, maxBytes, signal)));
}

async function readBody(
  body: ReadableStream<Uint8Array<ArrayBuffer>>,
  maxBytes: number,
  signal: AbortSignal,
) {
  signal.throwIfAborted();
  const reader = body.getReader();
  // Not awaited: cancelling a copy settles only when the original has ended, too.
  const cancel = () => void reader.cancel().catch(() => {});
  const stopListening = onAbort(signal, cancel);
  const parts: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      length += part.value.byteLength;
      if (length > maxBytes) throw new Error(`it is a Response of more than ${maxBytes} bytes`);
      parts.push(part.value);
    }
    signal.throwIfAborted();
    return new Uint8Array(await new Blob(parts).arrayBuffer());
  } finally {
    stopListening();
    cancel();
  }
}
