import { onAbort } from "../../core/abort.ts";

type Bytes = Uint8Array<ArrayBuffer>;
type Stream = ReadableStream<Bytes>;

/** The buffered body or, if it's too long, a stream of the entire body. */
type ReadResult = { readonly whole: Bytes } | { readonly longer: Stream };

/** @throws The abort reason of `signal`. Aborting also cancels the body. */
export async function readUpTo(
  body: Stream | null,
  maxBytes: number,
  signal?: AbortSignal,
): Promise<ReadResult> {
  if (!body) return { whole: new Uint8Array() };
  signal?.throwIfAborted();
  const reader = body.getReader();
  const stopListening = signal && onAbort(signal, () => void reader.cancel().catch(() => {}));
  const chunks: Bytes[] = [];
  let length = 0;
  try {
    for (let read = await reader.read(); !read.done; read = await reader.read()) {
      chunks.push(read.value);
      length += read.value.length;
      if (length <= maxBytes) continue;
      reader.releaseLock();
      return { longer: resumed(chunks, body) };
    }
  } finally {
    stopListening?.();
  }
  signal?.throwIfAborted();
  return { whole: new Uint8Array(await new Blob(chunks).arrayBuffer()) };
}

function resumed(chunks: readonly Bytes[], body: Stream): Stream {
  const read = chunks.values();
  let rest: ReadableStreamDefaultReader<Bytes> | undefined;
  return new ReadableStream({
    async pull(controller) {
      const next = read.next();
      if (next.done) rest ??= body.getReader();
      const { done, value } = (await rest?.read()) ?? next;
      if (done || value === undefined) controller.close();
      else controller.enqueue(value);
    },
    cancel: (reason) => (rest ?? body).cancel(reason),
  });
}

/** Headers specific to one transfer. A replay sets its own. */
const TRANSFER_HEADERS = [
  "connection",
  "content-length",
  "keep-alive",
  "proxy-connection",
  "trailer",
  "transfer-encoding",
  "upgrade",
];

/** Frameworks copy cookies into custom headers, such as Next.js's `x-middleware-set-cookie`. */
const COOKIE_HEADER = /(^|-)cookie2?$/;

/** Cookies are excluded because they belong to the first caller. */
export function headersToStore({ headers, url }: Pick<Response, "headers" | "url">): [string, string][] {
  // A response with a URL came from `fetch`, which already decompressed the body.
  const notStored = url === "" ? TRANSFER_HEADERS : [...TRANSFER_HEADERS, "content-encoding"];
  const all = [...headers];
  const cookies = all.flatMap(([name, value]) =>
    COOKIE_HEADER.test(name) ? (/^[^;=]+=[^;]*/.exec(value) ?? []) : [],
  );
  const isCookie = (name: string, value: string) =>
    COOKIE_HEADER.test(name) || cookies.some((cookie) => value.startsWith(cookie));
  return all.filter(([name, value]) => !notStored.includes(name) && !isCookie(name, value));
}
