import { hasSeenAbort } from "../../runs/attempt/watch-for-early-stop.ts";
import { awaitResponseBody } from "../job/await-response-body.ts";
import type { Run } from "../job/handle-delivery.ts";
import { awaitSteps } from "../job/step-scope.ts";

/**
 * Waits for the stream that a handler returned and the steps that it left running, and returns what to send. `cron.run`
 * waits for them too, but only after a wrapper has reported the result and stopped tracking `waitUntil`.
 *
 * @throws The stream's or a step's error, or the reason that the run was aborted if that cut the stream short.
 */
export type AwaitWork = <T>(result: T) => Promise<T>;

/** @param deliveryEnded - Stops reading a stream that outlasts its run. */
export function createWorkWaiter(run: Run, deliveryEnded: AbortSignal): AwaitWork {
  const { signal } = run;
  async function awaitStream<T>(result: T): Promise<T> {
    // A handler that outlasted its run can still finish, and its response keeps the platform from repeating the work.
    if (deliveryEnded.aborted) return awaitResponseBody(result);
    const hadSeenAbort = hasSeenAbort(signal);
    const buffered = await awaitResponseBody(result, deliveryEnded);
    if (deliveryEnded.aborted || (!hadSeenAbort && hasSeenAbort(signal))) throw signal.reason;
    return buffered;
  }
  return async (result) => {
    const buffered = await awaitStream(result);
    await awaitSteps(run);
    return buffered;
  };
}
