import { sleep, systemClock } from "../core/clock.ts";

export { readBodyUpTo } from "../runs/results/read-response.ts";

export type Bytes = Uint8Array<ArrayBuffer>;

const STREAMING_CONTENT_TYPE =
  /^(text\/event-stream|application\/(x-ndjson|jsonl|json-seq)|multipart\/x-mixed-replace)\b/i;

export function isStreamingResponse({ headers }: Pick<Response, "headers">): boolean {
  // Hono's streamText and streamSSE set this header to chunked.
  return STREAMING_CONTENT_TYPE.test(headers.get("content-type") ?? "") || headers.has("transfer-encoding");
}

/** Without pauses, an always-ready body would starve all timers, including the lease's. */
const CHUNKS_BETWEEN_PAUSES = 64;

/** Drains an unwanted body so its producer doesn't stall. Never rejects. */
export async function drainBody(
  reader: ReadableStreamDefaultReader<Bytes>,
  lostSignal: AbortSignal,
): Promise<void> {
  const cancel = () => void reader.cancel(lostSignal.reason).catch(() => {});
  if (lostSignal.aborted) return cancel();
  lostSignal.addEventListener("abort", cancel, { once: true });
  try {
    for (let chunkCount = 1; !(await reader.read()).done; chunkCount++)
      if (chunkCount % CHUNKS_BETWEEN_PAUSES === 0) await sleep(systemClock, 0);
  } catch {
    // An error also ends the body.
  }
}
