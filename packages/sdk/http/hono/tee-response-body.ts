import type { Bytes } from "../body-streams.ts";
import { waitBriefly } from "../response-timeouts.ts";

type Body = ReadableStream<Bytes>;

/**
 * Splits a body so that it can be sent while it's being stored. The client's copy ends only once `responseStored` has
 * resolved, so an immediate retry gets a replay.
 */
export function splitBody(
  body: Body,
  responseStored: Promise<void>,
): { readonly bodyToSend: Body; readonly bodyToStore: Body } {
  const [clientBranch, bodyToStore] = body.tee();
  const reader = clientBranch.getReader();
  const bodyToSend: Body = new ReadableStream({
    async pull(controller) {
      const { done, value } = await reader.read();
      if (!done) return controller.enqueue(value);
      await waitBriefly(responseStored);
      controller.close();
    },
    // Don't wait, because canceling one branch of a tee settles only when the other has finished.
    cancel: (reason) => void reader.cancel(reason).catch(() => {}),
  });
  return { bodyToSend, bodyToStore };
}
