import { raceTimeout, systemClock } from "../../core/clock.ts";
import type { Lease } from "../../core/index.ts";
import { lockedResponse } from "../../core/kinds/locked-response.ts";
import type { Mutexes } from "../../core/kinds/mutexes.ts";
import type { RequestOptions } from "../../core/lease/acquire-options.ts";
import { actualLossSignal } from "../../core/lease/actual-loss-signal.ts";
import { isStoppedByClose, peekSignal } from "../../core/lease/interruption.ts";
import { withResolvers } from "../../core/promise-with-resolvers.ts";
import { isResponse } from "../../runs/results/classify-response.ts";
import { isStreamingResponse, readBodyUpTo } from "../body-streams.ts";
import { watchForPartialBody } from "../detect-partial-body.ts";
import { waitBriefly } from "../response-timeouts.ts";

/** The part of `Locks` that `lockRoute` uses. */
export interface RouteLocks {
  /** Runs `fn` under the lock, like `locks.request`. */
  request<T>(name: string, options: RequestOptions, fn: (lease: Lease) => T | Promise<T>): Promise<T>;
}

export interface RouteLock {
  readonly locks: RouteLocks;
  readonly name: string;
  readonly options: RequestOptions & { readonly signal: AbortSignal };
  readonly waitUntil: ((promise: Promise<unknown>) => void) | undefined;
}

/** Responses up to this size are buffered, so they keep their Content-Length, and a lost lock can still be a 503. */
const MAX_BUFFERED_BYTES = 65_536;
/** A body that's already complete is read within this time. Any other body is streamed. */
const BODY_END_TIMEOUT_MS = 5;

/**
 * Like `lockedResponse`, but a slow release delays the response only briefly, and a short body is sent whole.
 *
 * @param onPartialBody - Called if a disconnect may have cut the body short. An outer wrapper can't tell, because it gets
 * the body later, and a buffered one no longer looks like a stream.
 */
export async function respondUnderLock(
  { locks, name, options, waitUntil }: RouteLock,
  fn: (lease: Lease) => Promise<Response>,
  onPartialBody: (() => void) | undefined,
): Promise<Response> {
  const workEnded = withResolvers<Lease>();
  function request(_name: string, requestOptions: RequestOptions, work: (lease: Lease) => Promise<unknown>) {
    let workResult: Promise<unknown> | undefined;
    const lockEnded = locks.request(name, requestOptions, (lease) => {
      workResult = work(lease).finally(() => workEnded.resolve(lease));
      return workResult;
    });
    // The request's timers renew the lease, so a Worker must keep it alive.
    waitUntil?.(lockEnded.catch(() => {}));
    const resultIfReleaseIsSlow = workEnded.promise.then(async (lease) => {
      const wasLost = actualLossSignal(lease).aborted || isStoppedByClose(lease);
      await waitBriefly(lockEnded);
      if (wasLost) throw peekSignal(lease).reason;
      return workResult;
    });
    return Promise.race([lockEnded, resultIfReleaseIsSlow]);
  }

  async function respond(lease: Lease): Promise<Response> {
    const response = await fn(lease);
    // Bun drops the Content-Type of a Blob or form unless the headers are read before the body.
    if (!onPartialBody || !isResponse(response) || isStreamingResponse(response) || !response.body)
      return response;
    const mayBePartial = watchForPartialBody(response, options.signal);
    void workEnded.promise.then(async () => (await mayBePartial()) && onPartialBody());
    return response;
  }

  const response = await lockedResponse({ request } as Pick<Mutexes, "request">, name, options, respond);
  if (!response.body || isStreamingResponse(response)) return response;
  if (!(await raceTimeout(systemClock, BODY_END_TIMEOUT_MS, workEnded.promise, undefined))) return response;
  const body = await readBodyUpTo(response.body, MAX_BUFFERED_BYTES);
  return new Response("whole" in body ? body.whole : body.longer, response);
}
