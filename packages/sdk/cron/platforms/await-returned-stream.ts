import { awaitResponseBody } from "../job/await-response-body.ts";

/**
 * Waits for a handler's `Response` body or `ReadableStream` to end, and returns what to send. `cron.run` waits for a
 * body too, but only after a wrapper has reported the result and stopped tracking `waitUntil`.
 *
 * @throws The stream's error, or the reason that the run was aborted if that cut the stream short.
 */
export type AwaitStream = <T>(result: T) => Promise<T>;

/** @param deliveryEnded - Stops reading a stream that outlasts its run. */
export function createStreamWaiter(runSignal: AbortSignal, deliveryEnded: AbortSignal): AwaitStream {
  return async function awaitStream<T>(result: T): Promise<T> {
    // A handler that outlasted its run can still finish, and its response keeps the platform from repeating the work.
    if (deliveryEnded.aborted) return awaitResponseBody(result);
    const buffered = await awaitResponseBody(result, deliveryEnded);
    if (deliveryEnded.aborted) throw runSignal.reason;
    return buffered;
  };
}
