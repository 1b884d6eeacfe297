import type { Context } from "hono";
import { abortWith, onAbort } from "../../core/abort-signals.ts";
import { copyResponse, isChunked, partsToCopy } from "../../core/calls/detect-decompressed-body.ts";
import { BodyRelay } from "../../core/calls/response-body-relay.ts";
import { isStreamingResponse, readBodyUpTo } from "../body-streams.ts";
import { waitBriefly } from "../response-timeouts.ts";
import { replaceWithCopy } from "./tracking/intercept-context-writes.ts";
import { isSameResponse } from "./tracking/record-middleware-result.ts";
import { trackBodyEnd } from "./tracking/response-body-end.ts";

/** Responses up to this size are buffered. If the lock is lost during buffering, the client can still get a 503. */
const MAX_BUFFERED_BYTES = 65_536;

/** Replaces `c.res` with a copy that holds back its last byte until `release` finishes. `release` must not reject. */
export async function sendUnderLock(
  c: Context,
  lostSignal: AbortSignal,
  release: () => Promise<void>,
): Promise<void> {
  const response = c.res;
  if (response.body === null) return release();
  const reportEnd = trackBodyEnd(response.body);
  const { body, head } = await partsToCopy(response, response.body, lostSignal);
  if (lostSignal.aborted) {
    body.cancel(lostSignal.reason).catch(() => {});
    reportEnd("cancelled");
    throw lostSignal.reason;
  }

  const readAbort = new AbortController();
  const stopReading = () => abortWith(readAbort, lostSignal.reason);
  const relay = new BodyRelay(body, head.headers, {
    signal: c.req.raw.signal,
    // Losing the lease doesn't interrupt a client's stream. The source is canceled only once the client is gone too.
    onCancel() {
      if (lostSignal.aborted) stopReading();
      else onAbort(lostSignal, stopReading);
      return waitBriefly(releasePromise);
    },
  });
  const bufferResponse = () =>
    relay.collect(MAX_BUFFERED_BYTES).catch((error: unknown) => {
      reportEnd("ended");
      throw error;
    });

  if (!isStreamingResponse(response) && !isChunked(response) && (await bufferResponse())) {
    reportEnd("ended");
    lostSignal.throwIfAborted();
    void relay.close();
    const bufferedBody = await readBodyUpTo(relay.body, MAX_BUFFERED_BYTES);
    await release();
    return replaceWithCopy(
      c,
      new Response("whole" in bufferedBody ? bufferedBody.whole : bufferedBody.longer, head),
    );
  }
  const releasePromise: Promise<void> = relay
    .readSource(readAbort.signal)
    .finally(() => reportEnd(readAbort.signal.aborted ? "cancelled" : "ended"))
    .finally(release);
  void releasePromise.then(
    () => relay.close(),
    (error: unknown) => relay.fail(error),
  );
  // A timeout has responded in the meantime.
  if (!isSameResponse(response, c.res)) return relay.body.cancel();
  // Hono drops the body of a HEAD response without reading it.
  const isHead = c.req.method === "HEAD";
  if (isHead) await relay.body.cancel();
  replaceWithCopy(c, isHead ? new Response(null, head) : copyResponse(response, { body: relay.body, head }));
}
