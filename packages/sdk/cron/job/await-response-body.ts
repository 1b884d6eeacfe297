import { onAbort } from "../../core/abort-signals.ts";
import { isResponse } from "../../runs/results/classify-response.ts";
import { cloneAndRetain } from "../../runs/results/clone-request-or-response.ts";

/** The body waits in memory until the run ends, and a Worker has only 128 MB. */
const MAX_BUFFERED_MIB = 16;
/** A wrapper sends the stream that it got from here, so `cron.run` must not lock that one to read it again. */
const bufferedStreams = /* @__PURE__ */ new WeakSet<ReadableStream>();

/**
 * Waits for a returned response's body or a bare stream to end, because a job can do its work while it streams. Returns
 * `result` with its body buffered, or without a body if that's too large.
 *
 * @param signal - Cancels the body.
 * @throws The stream's error.
 */
export async function awaitResponseBody<T>(result: T, signal?: AbortSignal): Promise<T> {
  if (result instanceof ReadableStream && !result.locked && !bufferedStreams.has(result)) {
    const [buffer, source] = result.tee();
    bufferedStreams.add(buffer);
    return ((await readToEnd(source, buffer, signal)) ? buffer : null) as T;
  }
  if (!isResponse(result) || !isUnreadStream(result)) return result;
  // Read a clone, because a framework may send the original instead of what the run returns.
  const source = cloneAndRetain<Response>(result).body as ReadableStream;
  return (await readToEnd(source, result.body, signal)) ? result : (withoutBody(result) as T);
}

/** Reads one branch of a stream, which fills the other. Returns false if that one was canceled for being too large. */
async function readToEnd(
  source: ReadableStream,
  buffer: ReadableStream | null,
  signal?: AbortSignal,
): Promise<boolean> {
  const reader = source.getReader();
  // Not awaited, because canceling one branch of a cloned body doesn't settle until the other one ends.
  const cancel = (stream: { cancel(): Promise<void> } | null) => void stream?.cancel().catch(() => {});
  const cancelBoth = () => [reader, buffer].forEach(cancel);
  if (signal?.aborted) cancelBoth();
  const stopListening = onAbort(signal, cancelBoth);
  let bytesLeft = MAX_BUFFERED_MIB * 1024 * 1024;
  try {
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      if (bytesLeft < 0) continue;
      bytesLeft -= chunk.value?.length ?? 0;
      // Keep reading the clone. Failing the run would repeat its work on every retry.
      if (bytesLeft < 0) cancel(buffer);
    }
  } finally {
    stopListening();
  }
  if (bytesLeft < 0)
    console.warn(
      `holdfast: dropped the body of a job's response, because it's over ${MAX_BUFFERED_MIB} MiB.`,
    );
  return bytesLeft >= 0;
}

/** A library's response, such as node-fetch's, has another kind of stream. */
function isUnreadStream({ body, bodyUsed }: Response): boolean {
  return !bodyUsed && typeof body?.getReader === "function" && !body.locked;
}

function withoutBody(response: Response): Response {
  const { status, statusText } = response;
  const headers = new Headers(response.headers);
  for (const name of ["content-length", "content-encoding"]) headers.delete(name);
  return new Response(null, { status, statusText, headers });
}
