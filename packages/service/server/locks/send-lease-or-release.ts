import { onAbort } from "@holdfast/sdk/internal";
import type { LeaseBody } from "../../protocol/index.ts";
import { sleepUnlessAborted } from "../abortable-sleep.ts";
import { inBackground } from "../background-tasks.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { Problem } from "../problem-response.ts";

/** nginx's status for a disconnected client. It only appears in logs. */
const CLIENT_CLOSED_REQUEST = 499;
/** Requests younger than this skip the delayed disconnect check. */
const DISCONNECT_CHECK_AFTER_MS = 1000;
/** How long a runtime needs to detect a disconnect. Local workerd takes about 10 ms. */
const DISCONNECT_DETECTION_MS = 40;

/**
 * Sends a lease to a client that can't recover it by retrying, and releases the lease if the client has disconnected.
 *
 * Some runtimes only detect a disconnect while sending. So after a long wait, this sends all but the last byte, pauses
 * briefly, and checks again. The client can't use the response without that byte.
 */
export function deliverLease(
  c: ServiceContext,
  lease: LeaseBody,
  releaseLease: () => Promise<unknown>,
): Response {
  const { signal } = c.req.raw;
  if (signal.aborted) {
    inBackground(c)(releaseLease());
    return clientClosedResponse();
  }
  const body = { lease };
  if (performance.now() - c.get("arrivedAt") < DISCONNECT_CHECK_AFTER_MS) return c.json(body, 200);
  const bytes = new TextEncoder().encode(JSON.stringify(body));
  return c.body(delayLastByte(bytes, signal, inBackground(c), releaseLease), 200, {
    "content-type": "application/json",
  });
}

export function clientClosedResponse(): Response {
  return new Response(null, { status: CLIENT_CLOSED_REQUEST });
}

function delayLastByte(
  bytes: Uint8Array,
  signal: AbortSignal,
  waitUntil: (promise: Promise<unknown>) => void,
  releaseLease: () => Promise<unknown>,
): ReadableStream<Uint8Array> {
  const disconnectController = new AbortController();
  return new ReadableStream<Uint8Array>({
    start(controller) {
      controller.enqueue(bytes.subarray(0, -1));
      const sendLastByte = async () => {
        await sleepUnlessAborted(
          DISCONNECT_DETECTION_MS,
          AbortSignal.any([signal, disconnectController.signal]),
        );
        if (signal.aborted || disconnectController.signal.aborted) {
          await releaseLease();
          return;
        }
        controller.enqueue(bytes.subarray(-1));
        controller.close();
      };
      waitUntil(sendLastByte());
    },
    cancel: () => disconnectController.abort(),
  });
}

export function shuttingDownProblem(): Problem {
  const detail = "This instance is shutting down. Retry the request to reach another instance.";
  return new Problem("stopping", detail);
}

export async function rejectOnShutdown<T>(c: ServiceContext, promise: Promise<T>): Promise<T> {
  const { stopping: signal } = c.get("options");
  if (signal?.aborted) throw shuttingDownProblem();
  let removeListener = () => {};
  const shutdownRejection = new Promise<never>((_, reject) => {
    removeListener = onAbort(signal, () => reject(shuttingDownProblem()));
  });
  return Promise.race([promise, shutdownRejection]).finally(removeListener);
}
