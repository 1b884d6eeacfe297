import type { Context } from "hono";
import { abortWith, onAbort } from "../../core/abort.ts";
import { BodyRelay } from "../../core/calls/body-relay.ts";
import { copyOf, isChunked, partsToCopy } from "../../core/calls/fetched-body.ts";
import { isStream, readUpTo } from "../bodies.ts";
import { briefly } from "../time-limit.ts";
import { trackEnd } from "./tracking/body-end.ts";
import { replaceWithCopy } from "./tracking/context-writes.ts";
import { isSameResponse } from "./tracking/step-run.ts";

/** Responses up to this size are buffered. If the lock is lost during buffering, the client can still get a 503. */
const COLLECTED_BYTES = 65_536;

/** Replaces `c.res` with a copy that holds back its last byte until `release` finishes. `release` must not reject. */
export async function sendUnderLock(
  c: Context,
  lost: AbortSignal,
  release: () => Promise<void>,
): Promise<void> {
  const response = c.res;
  if (response.body === null) return release();
  const reportEnd = trackEnd(response.body);
  const { body, head } = await partsToCopy(response, response.body, lost);
  if (lost.aborted) {
    body.cancel(lost.reason).catch(() => {});
    reportEnd("cancelled");
    throw lost.reason;
  }

  const stop = new AbortController();
  const stopReading = () => abortWith(stop, lost.reason);
  const relay = new BodyRelay(body, head.headers, {
    signal: c.req.raw.signal,
    // Losing the lease doesn't interrupt a client's stream. The source is canceled only once the client is gone too.
    onCancel() {
      if (lost.aborted) stopReading();
      else onAbort(lost, stopReading);
      return briefly(released);
    },
  });
  const collect = () =>
    relay.collect(COLLECTED_BYTES).catch((error: unknown) => {
      reportEnd("ended");
      throw error;
    });

  if (!isStream(response) && !isChunked(response) && (await collect())) {
    reportEnd("ended");
    lost.throwIfAborted();
    void relay.close();
    const taken = await readUpTo(relay.body, COLLECTED_BYTES);
    await release();
    return replaceWithCopy(c, new Response("whole" in taken ? taken.whole : taken.longer, head));
  }
  const released: Promise<void> = relay
    .readSource(stop.signal)
    .finally(() => reportEnd(stop.signal.aborted ? "cancelled" : "ended"))
    .finally(release);
  void released.then(
    () => relay.close(),
    (error: unknown) => relay.fail(error),
  );
  // A timeout has responded in the meantime.
  if (!isSameResponse(response, c.res)) return relay.body.cancel();
  // Hono drops the body of a HEAD response without reading it.
  const isHead = c.req.method === "HEAD";
  if (isHead) await relay.body.cancel();
  replaceWithCopy(c, isHead ? new Response(null, head) : copyOf(response, { body: relay.body, head }));
}
