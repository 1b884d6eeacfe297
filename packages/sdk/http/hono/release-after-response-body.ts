import type { Context } from "hono";
import { onAbort } from "../../core/abort-signals.ts";
import { copyResponse, isChunked } from "../../core/calls/copy-response.ts";
import { partsToCopy } from "../../core/calls/detect-decompressed-body.ts";
import { BodyRelay } from "../../core/calls/response-body-relay.ts";
import { isStreamingResponse, readBodyUpTo } from "../body-streams.ts";
import { waitBriefly } from "../response-timeouts.ts";
import { replaceWithCopy } from "./tracking/intercept-context-writes.ts";
import { isSameResponse } from "./tracking/record-middleware-result.ts";
import { trackBodyEnd } from "./tracking/wait-for-body-end.ts";

/** Responses up to this size are buffered. If the lock is lost during buffering, the client can still get a 503. */
const MAX_BUFFERED_BYTES = 65_536;

/**
 * Replaces `c.res` with a copy that holds back its last byte until `releaseLock` finishes. `releaseLock` must not
 * reject.
 */
export async function sendUnderLock(
  c: Context,
  lostSignal: AbortSignal,
  releaseLock: () => Promise<void>,
): Promise<void> {
  const response = c.res;
  if (response.body === null) return releaseLock();
  const reportBodyEnd = trackBodyEnd(response.body);
  const { body, head } = await partsToCopy(response, response.body, lostSignal);
  if (lostSignal.aborted) {
    body.cancel(lostSignal.reason).catch(() => {});
    reportBodyEnd("cancelled");
    throw lostSignal.reason;
  }

  const readAbortController = new AbortController();
  const stopReading = () => readAbortController.abort(lostSignal.reason);
  const bodyRelay = new BodyRelay(body, head.headers, {
    signal: c.req.raw.signal,
    // Losing the lease doesn't interrupt a client's stream. The source is canceled only once the client is gone too.
    onCancel() {
      if (lostSignal.aborted) stopReading();
      else onAbort(lostSignal, stopReading);
      return waitBriefly(releasePromise);
    },
  });
  const bufferResponse = () =>
    bodyRelay.collect(MAX_BUFFERED_BYTES).catch((error: unknown) => {
      reportBodyEnd("ended");
      throw error;
    });

  if (!isStreamingResponse(response) && !isChunked(response) && (await bufferResponse())) {
    reportBodyEnd("ended");
    lostSignal.throwIfAborted();
    void bodyRelay.close();
    const bufferedBody = await readBodyUpTo(bodyRelay.body, MAX_BUFFERED_BYTES);
    await releaseLock();
    return replaceWithCopy(
      c,
      new Response("whole" in bufferedBody ? bufferedBody.whole : bufferedBody.longer, head),
    );
  }
  const releasePromise: Promise<void> = bodyRelay
    .readSource(readAbortController.signal)
    .finally(() => reportBodyEnd(readAbortController.signal.aborted ? "cancelled" : "ended"))
    .finally(releaseLock);
  void releasePromise.then(
    () => bodyRelay.close(),
    (error: unknown) => bodyRelay.fail(error),
  );
  // A timeout has responded in the meantime.
  if (!isSameResponse(response, c.res)) return bodyRelay.body.cancel();
  // Hono drops the body of a HEAD response without reading it.
  const isHead = c.req.method === "HEAD";
  if (isHead) await bodyRelay.body.cancel();
  replaceWithCopy(
    c,
    isHead ? new Response(null, head) : copyResponse(response, { body: bodyRelay.body, head }),
  );
}
