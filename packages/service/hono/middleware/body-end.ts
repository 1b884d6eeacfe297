import { sleep, systemClock } from "../../../sdk/core/clock.ts";
import type { Bytes } from "../bodies.ts";
import { briefly } from "./connection.ts";

// The work that writes a response has ended when the body has. Cancelling the body would hide that end: the callbacks
// of Hono's streams go on after it. So a body that nobody wants is read to its end, too.

type Body = ReadableStream<Bytes>;

/** A body that is always ready would otherwise starve all timers, also those of the lease. */
const CHUNKS_BETWEEN_PAUSES = 64;

/** Both middlewares may wait for the end of one body, which can have only one reader. */
const discarding = new WeakMap<Body, Promise<void>>();

/** Reads a body to its end, unless it has another reader. Cancels it when the lock is lost. Never rejects. */
export async function discardBody(body: Body | null | undefined, lost: AbortSignal): Promise<void> {
  if (!body) return;
  if (!body.locked) discarding.set(body, discardRest(body.getReader(), lost));
  await discarding.get(body);
}

async function discardRest(reader: ReadableStreamDefaultReader<Bytes>, lost: AbortSignal): Promise<void> {
  const cancel = () => void reader.cancel(lost.reason).catch(() => {});
  if (lost.aborted) return cancel();
  lost.addEventListener("abort", cancel, { once: true });
  try {
    for (let chunks = 1; !(await reader.read()).done; chunks++)
      if (chunks % CHUNKS_BETWEEN_PAUSES === 0) await sleep(systemClock, 0);
  } catch {
    // An error ends the body, too.
  }
}

/** Returns the same body, but delays its end until `atEnd` has settled. If the caller leaves, the rest is discarded. */
export function endingWith(body: Body, atEnd: () => Promise<void>, lost: AbortSignal): Body {
  const reader = body.getReader();
  let hasCallerLeft = false;
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await reader.read().catch(async (error: unknown) => {
        await atEnd();
        throw error;
      });
      if (done) await atEnd();
      if (hasCallerLeft) return;
      if (done) controller.close();
      else controller.enqueue(value);
    },
    cancel() {
      hasCallerLeft = true;
      return briefly(discardRest(reader, lost).then(atEnd));
    },
  });
}
