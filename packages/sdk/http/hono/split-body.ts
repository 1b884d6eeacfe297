import type { Bytes } from "../bodies.ts";
import { waitBriefly } from "../time-limit.ts";

type Body = ReadableStream<Bytes>;

/**
 * Splits a body so that it can be sent while it's being stored. The client's copy ends only once `stored` has resolved,
 * so an immediate retry gets a replay.
 */
export function splitBody(
  body: Body,
  stored: Promise<void>,
): { readonly toSend: Body; readonly toStore: Body } {
  const [forClient, toStore] = body.tee();
  const reader = forClient.getReader();
  const toSend: Body = new ReadableStream({
    async pull(controller) {
      const { done, value } = await reader.read();
      if (!done) return controller.enqueue(value);
      await waitBriefly(stored);
      controller.close();
    },
    // Don't wait, because canceling one branch of a tee settles only when the other has finished.
    cancel: (reason) => void reader.cancel(reason).catch(() => {}),
  });
  return { toSend, toStore };
}
