import { atMost, systemClock } from "../clock.ts";
import { isWorkerd } from "../request-scope.ts";

// `fetch` decompresses a body but keeps its Content-Encoding and Content-Length, so a copy of the response would be
// unreadable. Which encodings it decodes depends on the runtime, its version, and the request: Deno skips range requests,
// and Bun has `decompress: false`. The response doesn't say, so we look at the body and remove the headers only if it
// contradicts them.

type Body = ReadableStream<Uint8Array<ArrayBuffer>>;

/** The arguments for `new Response(body, head)`. */
export interface ResponseParts {
  readonly body: Body;
  readonly head: Pick<Response, "status" | "statusText" | "headers">;
}

export const ENCODING_HEADERS = ["content-encoding", "content-length"];

/** The encodings that some runtime decodes, and how their data starts. Brotli has no signature. */
const SIGNATURES = new Map([
  ["gzip", [0x1f, 0x8b]],
  ["x-gzip", [0x1f, 0x8b]],
  ["deflate", [0x78]],
  ["zstd", [0x28, 0xb5]],
  ["br", []],
]);

/** The headers wait for the inspection, so it's limited in both time and memory. */
const INSPECT_MS = 1000;
const INSPECT_BYTES = 1_048_576;

/**
 * Prepares a copy of `response`. If `fetch` has decompressed it, the copy omits the headers that no longer apply.
 *
 * @param body - The response's body, or a stream with the same content. Use the returned one instead.
 */
export async function partsToCopy(response: Response, body: Body): Promise<ResponseParts> {
  const { url, status, statusText } = response;
  const encodings =
    response.headers
      .get("content-encoding")
      ?.toLowerCase()
      .split(/\s*,\s*/) ?? [];
  const signature = SIGNATURES.get(encodings.at(-1) ?? "");
  // Only a fetched response has a URL. workerd uses the header to compress the body again.
  if (!url || !signature || !encodings.every((name) => SIGNATURES.has(name)) || isWorkerd())
    return { body, head: response };

  const [inspected, rest] = body.tee();
  const reader = inspected.getReader();
  const length = Number(response.headers.get("content-length") ?? Number.NaN);
  const wasDecoded = await isDecoded(reader, signature, length).catch(() => false);
  reader.cancel().catch(() => {});
  const headers = new Headers(response.headers);
  if (wasDecoded) for (const name of ENCODING_HEADERS) headers.delete(name);
  return { body: rest, head: { status, statusText, headers } };
}

async function isDecoded(
  reader: ReadableStreamDefaultReader<Uint8Array>,
  signature: readonly number[],
  length: number,
): Promise<boolean> {
  const start = (await atMost(systemClock, INSPECT_MS, reader.read(), undefined))?.value;
  // With nothing to look at, assume the usual case.
  if (!start || isText(start) || signature.some((byte, index) => start[index] !== byte)) return true;
  if (!(length <= INSPECT_BYTES)) return false;
  return (
    (await atMost(systemClock, INSPECT_MS, hasOtherLength(reader, length - start.length), undefined)) === true
  );
}

/** Compressed data is practically never valid UTF-8. */
function isText(bytes: Uint8Array): boolean {
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes, { stream: true });
    return true;
  } catch {
    return false;
  }
}

async function hasOtherLength(
  reader: ReadableStreamDefaultReader<Uint8Array>,
  length: number,
): Promise<boolean> {
  for (let missing = length; missing >= 0; ) {
    const { done, value } = await reader.read();
    if (done) return missing > 0;
    missing -= value.length;
  }
  return true;
}
