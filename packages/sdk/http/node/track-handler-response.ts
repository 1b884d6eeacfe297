import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { classifyResponse, isResponse, mayBeTimeout } from "../../runs/results/classify-response.ts";
import { readBodyUpTo } from "../body-streams.ts";
import {
  allowsRerunIfInterrupted,
  hasOwnStatus,
  interruptedOutcome,
  type OutcomeToStore,
  type ResponseStorageRules,
  shouldReleaseKey,
} from "../response-storage-rules.ts";
import { TIMEOUT_STATUSES, waitForBufferTimeout } from "../response-timeouts.ts";
import type { TrackedHandler } from "../run-handler-or-replay.ts";
import { type ResponseToStore, readResponse } from "../stored-response.ts";
import { trackAwaitedReply } from "./detect-stalled-fastify-handler.ts";
import { overrideMembers } from "./patch-response-object.ts";
import { type RecordedResponse, startRecording } from "./record-response.ts";
import { toHeaders } from "./response-status-and-headers.ts";
import type { OutputMethods } from "./send-response.ts";
import { trackHandlerStatus } from "./track-handler-status.ts";
import { trackLastAction } from "./track-last-handler-action.ts";

// A Node handler's work lasts until its response ends, even if the client disconnects. The response is stored unless it
// may have come from a timeout. A rejection, such as a 429, releases the key only if it came from the handler itself.
//
// These rules are frozen; see the table in docs/guides/responses.md. A handler that needs different behavior should
// call `commit()`.

export interface NodeHandlerCall<FrameworkResponse> {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The framework's response object. */
  readonly given: FrameworkResponse;
  /** Calls the handler. Must call `forward` if the handler leaves the response to later code, as `next(error)` does. */
  callHandler(
    frameworkResponse: FrameworkResponse,
    forward: (error: unknown, next: () => void) => void,
  ): unknown;
  /** Whether the framework's own timeout has fired. */
  hasTimedOut(): boolean;
}

export interface TrackedNodeHandler extends TrackedHandler {
  /** Resolves or rejects with the handler's result. The framework sends a resolved value as the response. */
  readonly result: Promise<unknown>;
  /** Lets the response end. */
  release(): void;
}

export function trackHandler<FrameworkResponse extends object>(
  {
    request,
    response: nodeResponse,
    given: frameworkResponse,
    callHandler,
    hasTimedOut,
  }: NodeHandlerCall<FrameworkResponse>,
  outputMethods: OutputMethods,
  rules: ResponseStorageRules,
  lostSignal: AbortSignal,
): TrackedNodeHandler {
  const responseRecording = startRecording(request, nodeResponse, outputMethods, rules.maxAnswerBytes);
  const initialStatus = nodeResponse.statusCode;
  const handlerStatuses = new Set<number>();
  const lastActionTracker = trackLastAction<number | "hang up">();
  let forwardedNextCall: { readonly error: unknown } | undefined;
  let isHandlerRunning = true;
  const awaitedReplyTracker = trackAwaitedReply(nodeResponse);
  const responseProxy = trackHandlerStatus(frameworkResponse, nodeResponse, recordStatus, (callbacks) => {
    lastActionTracker.end();
    return awaitedReplyTracker.watch(callbacks);
  });
  const stopWatchingSocket = watchDestroy(nodeResponse.req?.socket, () =>
    lastActionTracker.record("hang up"),
  );
  // Stop recording only if the handler's last action was to destroy the socket. In any other case, a destroyed socket
  // means the client disconnected, and one of the handler's callbacks may still write the response.
  void lastActionTracker.lastAction.then((lastHandlerAction) => {
    isHandlerRunning = false;
    if (lastHandlerAction === "hang up") responseRecording.stop();
  });
  lostSignal.addEventListener("abort", responseRecording.stop);

  function recordStatus(status: number): void {
    handlerStatuses.add(status);
    lastActionTracker.record(status);
  }

  function forward(error: unknown, next: () => void): void {
    // An upstream timeout can set a status and stop the handler before sending its own response, so the error may have
    // come from that timeout.
    const hasUpstreamStatus =
      nodeResponse.statusCode !== initialStatus && !handlerStatuses.has(nodeResponse.statusCode);
    if (!nodeResponse.headersSent && !(error && hasUpstreamStatus)) forwardedNextCall = { error };
    if (error) {
      lastActionTracker.record(responseHeadForError(error).status);
      responseRecording.fail();
    }
    // Express closes the connection when it gets an error after a response.
    responseRecording.afterEnd(next);
  }

  async function runHandler(): Promise<unknown> {
    try {
      const returnValue = await callHandler(responseProxy, forward);
      if (returnValue instanceof Error) forward(returnValue, () => {});
      if (isResponse(returnValue)) recordStatus(returnValue.status);
      lastActionTracker.end();
      return returnValue;
    } catch (error) {
      const errorForwarded = new Promise<void>((resolve) => forward(error || new Error("rejected"), resolve));
      lastActionTracker.end();
      await errorForwarded;
      throw error;
    }
  }
  const handlerResult = runHandler();
  const handlerSettled = handlerResult.catch(() => {});
  // A handler is stranded if it awaits a Fastify reply that will never settle. Normally, treat that handler as ended.
  // If doing so would release the key, leave the key in progress instead, because work that the handler started may
  // still be running.
  const handlerStalled = awaitedReplyTracker.handlerStalled.then(
    () => allowsRerunIfInterrupted(rules) && handlerSettled,
  );
  const handlerEnded = Promise.race([handlerSettled, handlerStalled]);

  /** Rejects if the handler's outcome is unknown. */
  async function chooseWhatToStore(recordedResponse: RecordedResponse | undefined): Promise<OutcomeToStore> {
    if (!recordedResponse) throw new Error("the response was interrupted.");
    if (hasTimedOut()) throw new Error("the framework sent a timeout response.");
    const { status } = recordedResponse;
    const response = toResponse(recordedResponse);
    // Wait for the response to end even if it has no body. Writing the headers doesn't finish it.
    if (!response.body) await readBodyUpTo(recordedResponse.body, rules.maxAnswerBytes);
    const storedResponse = { ...(await readResponse(response, rules)).stored, status };
    const error = forwardedNextCall?.error;
    const responseToStore: ResponseToStore =
      hasOwnStatus(error) && !isHttpError(error)
        ? { ...storedResponse, mayHaveWorked: true }
        : storedResponse;
    if (status < 400) return responseToStore;
    const effectiveResponseHead = error ? responseHeadForError(error) : response;
    const releasesKey = shouldReleaseKey(effectiveResponseHead, rules);
    if (mayBeUpstreamTimeout({ status, headers: response.headers }, releasesKey))
      throw new Error("the response may be from a timeout outside the handler.");
    if (!releasesKey) return responseToStore;
    // Stopping delivers the withheld `finish` and `close` events, which the handler may be waiting for.
    responseRecording.stop();
    // A timeout inside the handler may also set this status. Without Retry-After, release the key only if setting the
    // status was the handler's last action.
    if (
      mayBeTimeout(effectiveResponseHead.status) &&
      !hasOwnRetryAfter(effectiveResponseHead) &&
      effectiveResponseHead.status !== (await lastActionTracker.lastAction)
    )
      throw new Error("a timeout may have caused the response's error status.");
    return undefined;
  }

  function mayBeUpstreamTimeout(
    responseHead: Pick<Response, "status" | "headers">,
    releasesKey: boolean,
  ): boolean {
    const { status } = responseHead;
    if (forwardedNextCall?.error) return false;
    const isTimeoutStatus = TIMEOUT_STATUSES.includes(status);
    // After `next()`, downstream code writes the response. It doesn't use the proxy from `trackHandlerStatus`, so
    // there's no record of who set the status.
    if (forwardedNextCall) return isTimeoutStatus || (releasesKey && mayBeTimeout(status));
    if (handlerStatuses.has(status)) return false;
    // A 500 may have come from an upstream timeout only if the handler is still running. Once the handler has finished,
    // a 500 comes from the framework, for example when the framework can't serialize a value.
    const classification = classifyResponse(responseHead);
    return (
      releasesKey ||
      isTimeoutStatus ||
      classification === "refused" ||
      (classification === "failed" && isHandlerRunning)
    );
  }

  function hasOwnRetryAfter({ headers }: Pick<Response, "headers">): boolean {
    return new Headers(headers).has("retry-after") && !rules.inheritedHeaders?.get("retry-after");
  }

  const verdict = responseRecording.started
    .then(chooseWhatToStore)
    .finally(responseRecording.stop)
    .finally(stopWatchingSocket)
    // The outcome is unknown. Keep the key in progress for as long as the handler is known to be running.
    .catch(() => handlerEnded.then(() => interruptedOutcome(rules)));
  const responseDue = waitForBufferTimeout(responseRecording.started);
  return { result: handlerResult, release: responseRecording.release, verdict, responseDue, abandon() {} };
}

const NULL_BODY_STATUSES = [204, 205, 304];

/** Statuses that Node allows but `Response` rejects become 500. */
function toResponse({ status, headers, body }: RecordedResponse): Response {
  const init = { status: status >= 200 && status <= 599 ? status : 500, headers: toHeaders(headers) };
  return new Response(NULL_BODY_STATUSES.includes(status) ? null : body, init);
}

/**
 * Only errors from http-errors or @fastify/error count as the handler's own response. Any other error's status may come
 * from an outgoing call that failed partway through the work.
 */
function isHttpError(error: unknown): boolean {
  const { name, expose } = Object(error);
  return typeof expose === "boolean" || name === "FastifyError";
}

function responseHeadForError(error: unknown): Pick<Response, "status" | "headers"> {
  const { statusCode = 500, headers } = Object(error);
  return isHttpError(error) ? { status: statusCode, headers } : { status: 500, headers: new Headers() };
}

/** Returns a function that stops watching. Test mocks may not have a real socket. */
function watchDestroy(socket: Socket | undefined, onDestroy: () => void): () => void {
  if (!socket?.destroy) return () => {};
  const destroy = socket.destroy.bind(socket);
  return overrideMembers(socket, {
    destroy(error?: Error) {
      onDestroy();
      return destroy(error);
    },
  });
}
