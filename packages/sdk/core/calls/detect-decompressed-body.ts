import { onAbort } from "../abort-signals.ts";
import { raceTimeout, systemClock } from "../clock.ts";
import { isWorkerd } from "../request-scope.ts";

// `fetch` decompresses a body but keeps its Content-Encoding and Content-Length, so a copy of the response would be
// unreadable. Which encodings it decodes depends on the runtime, its version, and the request: Deno skips range
// requests, and Bun has `decompress: false`. Nothing on the response says whether it was decoded. So we inspect the
// body and remove those headers only if the body doesn't match them.

type Body = ReadableStream<Uint8Array<ArrayBuffer>>;

/** The arguments for `new Response(body, head)`. */
interface ResponseParts {
  readonly body: Body;
  readonly head: Pick<Response, "status" | "statusText" | "headers">;
}

/** These describe the compressed body as the origin sent it. */
const ENCODING_HEADERS = ["content-encoding", "content-length", "transfer-encoding"];

/**
 * Each encoding that at least one runtime decodes, and the first bytes of data in that encoding. Brotli data has no
 * fixed first bytes.
 */
const MAGIC_BYTES = new Map([
  ["gzip", [0x1f, 0x8b]],
  ["x-gzip", [0x1f, 0x8b]],
  ["deflate", [0x78]],
  ["zstd", [0x28, 0xb5]],
  ["br", []],
]);

/** Limits how long inspecting the body delays the headers, since an event stream can stay idle for a long time. */
const FIRST_EVENT_TIMEOUT_MS = 1000;
const MAX_INSPECT_BYTES = 1_048_576;

function encodingsOf({ headers }: Response): string[] {
  return (headers.get("content-encoding") ?? "")
    .toLowerCase()
    .split(",")
    .map((name) => name.trim());
}

/**
 * Whether `fetch` may have decompressed the body. A response without a URL didn't come from `fetch`. Always false in
 * workerd, which reads Content-Encoding and compresses the body again.
 */
export function mayBeDecoded(response: Response): boolean {
  return !!response.url && encodingsOf(response).every((name) => MAGIC_BYTES.has(name)) && !isWorkerd();
}

/** Bun and Deno also report a Node version. */
function isNode(): boolean {
  const { versions } = Object((globalThis as { process?: unknown }).process);
  return !!versions?.node && !versions.bun && !versions.deno;
}

/**
 * If `fetch` has decompressed the body, `head` omits the headers that no longer apply. Otherwise, `head` is `response`
 * itself.
 *
 * @param body - The response's body, or a stream with the same content. After this call, use the returned `body`.
 * @param stopSignal - If it aborts, this function stops waiting for the body and leaves the headers unchanged.
 */
export async function partsToCopy(
  response: Response,
  body: Body,
  stopSignal: AbortSignal,
): Promise<ResponseParts> {
  if (!mayBeDecoded(response) || stopSignal.aborted) return { body, head: response };
  const headers = new Headers(response.headers);
  for (const name of ENCODING_HEADERS) headers.delete(name);
  const head = { status: response.status, statusText: response.statusText, headers };
  // Node always decodes, except that older versions don't support zstd.
  if (isNode() && !encodingsOf(response).includes("zstd")) return { body, head };

  const [inspectedStream, returnedStream] = body.tee();
  const reader = inspectedStream.getReader();
  const cancel = () => void reader.cancel().catch(() => {});
  const stopListening = onAbort(stopSignal, cancel);
  const wasDecompressed = await isBodyDecompressed(response, reader).catch(() => false);
  stopListening();
  cancel();
  return { body: returnedStream, head: wasDecompressed && !stopSignal.aborted ? head : response };
}

async function isBodyDecompressed(
  response: Response,
  reader: ReadableStreamDefaultReader<Uint8Array>,
): Promise<boolean> {
  const isEventStream = /^text\/event-stream/i.test(response.headers.get("content-type") ?? "");
  const firstReadPromise = reader.read();
  const firstChunk = (
    await (isEventStream
      ? raceTimeout(systemClock, FIRST_EVENT_TIMEOUT_MS, firstReadPromise, undefined)
      : firstReadPromise)
  )?.value;
  const magicBytes = MAGIC_BYTES.get(encodingsOf(response).at(-1) ?? "");
  // For an empty body or an idle event stream, assume it was decoded.
  if (!firstChunk || isText(firstChunk) || magicBytes?.some((byte, index) => firstChunk[index] !== byte))
    return true;
  const contentLength = Number(response.headers.get("content-length") ?? Number.NaN);
  return contentLength <= MAX_INSPECT_BYTES && hasDifferentLength(reader, contentLength - firstChunk.length);
}

/** Valid UTF-8 implies a decoded body, because compressed data is practically never valid UTF-8. */
function isText(bytes: Uint8Array): boolean {
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes, { stream: true });
    return true;
  } catch {
    return false;
  }
}

async function hasDifferentLength(
  reader: ReadableStreamDefaultReader<Uint8Array>,
  expectedBytes: number,
): Promise<boolean> {
  for (let remainingBytes = expectedBytes; remainingBytes >= 0;) {
    const { done, value } = await reader.read();
    if (done) return remainingBytes > 0;
    remainingBytes -= value.length;
  }
  return true;
}
