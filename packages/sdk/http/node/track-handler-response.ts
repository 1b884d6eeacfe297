import type { ServerResponse } from "node:http";
import { setImmediate as nextTurn } from "node:timers/promises";
import {
  allowsRerun,
  interruptedOutcome,
  type OutcomeToStore,
  type ResponseStorageRules,
} from "../response-storage-rules.ts";
import { TIMEOUT_STATUSES, waitForBufferTimeout } from "../response-timeouts.ts";
import type { TrackedHandler } from "../run-handler-or-replay.ts";
import { readResponse } from "../stored-response.ts";
import { type RecordedResponse, startRecording } from "./record-response.ts";
import { toHeaders } from "./response-status-and-headers.ts";
import type { OutputMethods } from "./send-response.ts";

// Stores the response once it's complete, whether the handler or other code wrote it.

export interface NodeHandlerCall {
  readonly response: ServerResponse;
  /** Calls the handler. Must call `forward` if the handler leaves the response to later code, as `next(error)` does. */
  callHandler(forward: (error: unknown, next: () => void) => void): unknown;
  /** Resolves if the handler's promise is only waiting for the response to be sent. */
  readonly handlerIdle?: Promise<void>;
  /** Resolves if the handler gives the framework a stream to send. */
  readonly streamSent?: Promise<void>;
  /** Whether the framework's own timeout has fired. */
  hasTimedOut(): boolean;
}

export interface TrackedNodeHandler extends TrackedHandler {
  /** Resolves or rejects with the handler's result. The framework sends a resolved value as the response. */
  readonly result: Promise<unknown>;
  /** Lets the response end. */
  allowEnd(): void;
}

export function trackHandler(
  { response: nodeResponse, callHandler, handlerIdle, streamSent, hasTimedOut }: NodeHandlerCall,
  outputMethods: OutputMethods,
  rules: ResponseStorageRules,
  lostSignal: AbortSignal,
): TrackedNodeHandler {
  const recording = startRecording(nodeResponse, outputMethods, rules.maxAnswerBytes);
  lostSignal.addEventListener("abort", recording.interrupt);
  void streamSent?.then(recording.markStreaming);
  let handlerError: unknown;

  function forward(error: unknown, next: () => void): void {
    handlerError ||= error;
    if (error) recording.fail();
    // `pipeline` throws this instead of streaming if the client has left.
    if (Object(error).code === "ERR_STREAM_UNABLE_TO_PIPE") recording.markStreaming();
    // Express closes the connection when it gets an error after a response.
    recording.afterEnd(next);
  }

  const handlerCall = (async () => callHandler(forward))();
  const result = handlerCall.then(
    (returnValue) => {
      if (returnValue instanceof Error) forward(returnValue, () => {});
      return returnValue;
    },
    (error: unknown) =>
      new Promise((_, reject) => forward(error || new Error("rejected"), () => reject(error))),
  );
  const handlerEnded = Promise.race([handlerCall.catch(() => {}), handlerIdle ?? new Promise(() => {})]);
  // After this, the response comes from a callback, a router, or a timeout, and there's no way to tell which.
  let isHandlerGone = false;
  void handlerEnded
    .then(() => nextTurn())
    .then(() => {
      isHandlerGone = true;
    });

  /** Rejects if there's no trustworthy response. */
  async function chooseWhatToStore(recordedResponse: RecordedResponse | undefined): Promise<OutcomeToStore> {
    if (!recordedResponse) throw new Error("the response was interrupted.");
    if (hasTimedOut()) throw new Error("the framework sent a timeout response.");
    const { status } = recordedResponse;
    const mayBeTimeout = isHandlerGone && TIMEOUT_STATUSES.includes(status);
    // A handler that ends with its own 503 has settled by the next turn.
    if (
      TIMEOUT_STATUSES.includes(status) &&
      !(await Promise.race([handlerEnded.then(() => true), nextTurn(false)]))
    )
      throw new Error("the response may be from a timeout.");
    const response = { status, headers: toHeaders(recordedResponse.headers), body: recordedResponse.body };
    const storedResponse = await readResponse(response, rules);
    if (!allowsRerun(response, { error: handlerError, mayBeTimeout }, rules)) return storedResponse;
    await handlerEnded;
    return undefined;
  }

  const verdict = recording.started
    .then(chooseWhatToStore)
    .finally(recording.interrupt)
    // Keep the key in progress for as long as the handler is known to be running.
    .catch(() => handlerEnded.then(() => interruptedOutcome(rules)));
  return {
    result,
    verdict,
    responseDue: waitForBufferTimeout(recording.started),
    allowEnd: recording.allowEnd,
    abandon: recording.interrupt,
  };
}
