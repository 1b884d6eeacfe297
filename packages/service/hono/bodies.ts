import type { Context } from "hono";

export type Bytes = Uint8Array<ArrayBuffer>;
type Stream = ReadableStream<Bytes>;

/** A complete body, or if it was too long, a stream of all of it. */
type Taken = { readonly whole: Bytes } | { readonly longer: Stream };

export async function readUpTo(body: Stream | null, maxBytes: number): Promise<Taken> {
  const chunks: Bytes[] = [];
  let length = 0;
  if (body) {
    const reader = body.getReader();
    for (let read = await reader.read(); !read.done; read = await reader.read()) {
      chunks.push(read.value);
      length += read.value.length;
      if (length <= maxBytes) continue;
      reader.releaseLock();
      return { longer: resumed(chunks, body) };
    }
  }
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

/** Reads the body of a request. Later handlers can read it again. Returns nothing if it is too long. */
export async function takeBody(c: Context, maxBytes: number): Promise<Bytes | undefined> {
  const { raw } = c.req;
  const taken = await readUpTo(raw.body as Stream | null, maxBytes);
  if ("longer" in taken) return undefined;
  if (raw.body) c.req.raw = withBody(raw, taken.whole);
  return taken.whole;
}

function withBody(raw: Request, body: Bytes): Request {
  try {
    return new Request(raw, { body });
  } catch {
    // Some servers use request objects of their own, which the `Request` constructor does not accept, such as
    // @hono/node-server with `overrideGlobalObjects: false`.
    const { url, method, headers, signal } = raw;
    return new Request(url, { method, headers: [...headers], signal, body });
  }
}

const STREAMED = /^(text\/event-stream|application\/(x-ndjson|jsonl|json-seq)|multipart\/x-mixed-replace)\b/i;

/** Whether a response is sent in pieces over time, so that it must not be collected first. */
export function isStream({ headers }: Response): boolean {
  // Hono's streamText and streamSSE set this header to chunked.
  return STREAMED.test(headers.get("content-type") ?? "") || headers.has("transfer-encoding");
}
