import { onAbort } from "@holdfast/sdk/internal";
import type { LeaseBody } from "../../protocol/index.ts";
import { inBackground } from "../background.ts";
import type { ServiceContext } from "../instance/context.ts";
import { Problem } from "../problem.ts";
import { pause } from "../timing.ts";

/** nginx's status for a disconnected client. It only appears in logs. */
const CLIENT_GONE = 499;
/** Requests younger than this skip the delayed disconnect check. */
const YOUNG_MS = 1000;
/** How long a runtime needs to detect a disconnect. Local workerd takes about 10 ms. */
const NOTICED_MS = 40;

/**
 * Sends a lease to a client that can't recover it by retrying, and releases the lease if the client has disconnected.
 *
 * Some runtimes only detect a disconnect while sending. So after a long wait, this sends all but the last byte, pauses
 * briefly, and checks again. The client can't use the response without that byte.
 */
export function deliver(c: ServiceContext, lease: LeaseBody, release: () => Promise<unknown>): Response {
  const { signal } = c.req.raw;
  if (signal.aborted) {
    inBackground(c)(release());
    return clientGone();
  }
  const answer = { lease };
  if (performance.now() - c.get("arrivedAt") < YOUNG_MS) return c.json(answer, 200);
  const bytes = new TextEncoder().encode(JSON.stringify(answer));
  return c.body(lastByteLater(bytes, signal, inBackground(c), release), 200, {
    "content-type": "application/json",
  });
}

export function clientGone(): Response {
  return new Response(null, { status: CLIENT_GONE });
}

function lastByteLater(
  bytes: Uint8Array,
  signal: AbortSignal,
  leave: (work: Promise<unknown>) => void,
  release: () => Promise<unknown>,
): ReadableStream<Uint8Array> {
  const disconnected = new AbortController();
  return new ReadableStream<Uint8Array>({
    start(controller) {
      controller.enqueue(bytes.subarray(0, -1));
      const finish = async () => {
        await pause(NOTICED_MS, AbortSignal.any([signal, disconnected.signal]));
        if (signal.aborted || disconnected.signal.aborted) {
          await release();
          return;
        }
        controller.enqueue(bytes.subarray(-1));
        controller.close();
      };
      leave(finish());
    },
    cancel: () => disconnected.abort(),
  });
}

export function stopping(): Problem {
  const detail = "This instance is shutting down. Retry the request to reach another instance.";
  return new Problem("stopping", detail);
}

export async function unlessStopping<T>(c: ServiceContext, work: Promise<T>): Promise<T> {
  const { stopping: signal } = c.get("options");
  if (signal?.aborted) throw stopping();
  let forget = () => {};
  const stopped = new Promise<never>((_, reject) => {
    forget = onAbort(signal, () => reject(stopping()));
  });
  return Promise.race([work, stopped]).finally(forget);
}
