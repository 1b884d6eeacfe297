import type { IncomingMessage, ServerResponse } from "node:http";
import { setImmediate as nextTurn } from "node:timers/promises";
import { raceTimeout, systemClock } from "../../core/clock.ts";
import { withResolvers } from "../../core/promise-with-resolvers.ts";
import { isResponse } from "../../runs/results/classify-response.ts";
import {
  allowsRerun,
  allowsRerunIfInterrupted,
  interruptedOutcome,
  type LateResult,
  lateOutcome,
  type OutcomeToStore,
  type ResponseStorageRules,
} from "../response-storage-rules.ts";
import { TIMEOUT_STATUSES, waitForBufferTimeout } from "../response-timeouts.ts";
import type { TrackedHandler } from "../run-handler-or-replay.ts";
import { readResponse } from "../stored-response.ts";
import { expectLateResponse, type LateResponse, lateResponseOf } from "./late-response.ts";
import { preserveRequestBody } from "./preserve-request-body.ts";
import { type RecordedResponse, startRecording } from "./record-response.ts";
import { toHeaders } from "./response-status-and-headers.ts";
import type { OutputMethods } from "./send-response.ts";

// Stores the response once it's complete, whether the handler or other code wrote it.

const MAX_STORAGE_MARGIN_MS = 10_000;

export interface NodeHandlerCall {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** Calls the handler. Must call `forward` if the handler leaves the response to later code, as `next(error)` does. */
  callHandler(forward: (error: unknown, next: () => void) => void): unknown;
  /** Resolves if the handler's promise is only waiting for the response to be sent. */
  readonly handlerIdle?: Promise<void>;
  /** Resolves if the handler gives the framework a stream to send. */
  readonly streamSent?: Promise<void>;
  /** Resolves when the handler gives the framework anything to send, even if it's too late to be written. */
  readonly payloadSent?: Promise<{ readonly payload: unknown }>;
  /** Whether the framework was given a body that isn't a stream. */
  hasWholeBody?(): boolean;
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
  call: NodeHandlerCall,
  outputMethods: OutputMethods,
  rules: ResponseStorageRules,
  lostSignal: AbortSignal,
): TrackedNodeHandler {
  const { response: nodeResponse, callHandler, handlerIdle, streamSent, payloadSent, hasTimedOut } = call;
  const stopPreservingBody = preserveRequestBody(call.request);
  const recording = startRecording(nodeResponse, outputMethods, rules.maxAnswerBytes, call.hasWholeBody);
  lostSignal.addEventListener("abort", recording.interrupt);
  void streamSent?.then(recording.markStreaming);
  let handlerError: unknown;
  const handlerFailed = withResolvers<LateResult | undefined>();
  lostSignal.addEventListener("abort", () => handlerFailed.resolve(undefined));
  // A run that outlives its lease counts as a crash, which `remember` would rerun, so leave time to store the outcome.
  const { lockAtMostForMs } = rules.times;
  const stopWaitingAt =
    performance.now() + lockAtMostForMs - Math.min(lockAtMostForMs / 4, MAX_STORAGE_MARGIN_MS);

  function forward(error: unknown, next: () => void): void {
    handlerError ||= error;
    if (error) {
      recording.fail();
      handlerFailed.resolve(lateError(error));
    }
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
  const handlerEnded = Promise.race([handlerCall.catch(() => {}), handlerIdle ?? never()]);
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

  // A router or a callback may respond long after the handler has returned. One that returns after the timeout is done.
  const endedLate = handlerEnded.then(() => (lateResponseOf(nodeResponse) ? nextTurn(undefined) : never()));

  /** Waits to see how the handler ends. Resolves to `undefined` if it isn't seen to respond or fail. */
  async function findLateResult(lateResponse: LateResponse): Promise<LateResult | undefined> {
    const recordedResponse = await recording.started;
    if (recordedResponse) return lateResult(recordedResponse.status, handlerError);
    const payloadResult = payloadSent?.then(({ payload }) =>
      payload instanceof Error
        ? lateError(payload)
        : lateResult((isResponse(payload) ? payload : lateResponse).status),
    );
    const ending = Promise.race([
      lateResponse.started.then(lateResult),
      handlerFailed.promise,
      payloadResult ?? never(),
      endedLate,
    ]);
    // A handler that's known to be running can still fail, so the limit applies only once it has returned.
    await Promise.race([ending, handlerEnded.then(() => nextTurn())]);
    return raceTimeout(systemClock, Math.max(0, stopWaitingAt - performance.now()), ending, undefined, true);
  }

  async function chooseWithoutResponse(): Promise<OutcomeToStore> {
    const lateResponse = lateResponseOf(nodeResponse);
    const outcome =
      lateResponse && allowsRerunIfInterrupted(rules)
        ? lateOutcome(await findLateResult(lateResponse), rules)
        : interruptedOutcome(rules);
    // Keep the key in progress for as long as the handler is known to be running.
    await handlerEnded;
    return outcome;
  }

  const verdict = recording.started
    .then(chooseWhatToStore)
    .finally(recording.interrupt)
    .finally(stopPreservingBody)
    .catch(chooseWithoutResponse);
  return {
    result,
    verdict,
    responseDue: waitForBufferTimeout(recording.started),
    allowEnd: recording.allowEnd,
    abandon() {
      expectLateResponse(nodeResponse);
      recording.interrupt();
    },
  };
}

const never = () => new Promise<never>(() => {});

function lateResult(status: number, error?: unknown): LateResult {
  return { response: { status, headers: new Headers() }, error };
}

/** The error handler can't respond after a timeout, so an HTTP error is judged by its own status. */
function lateError(error: unknown): LateResult {
  const { status, statusCode = status } = Object(error);
  return lateResult(statusCode >= 400 && statusCode < 600 ? statusCode : 500, error);
}
