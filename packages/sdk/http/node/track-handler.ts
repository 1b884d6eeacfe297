import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { classifyResponse, isResponse, mayBeTimeout } from "../../runs/results/response-rule.ts";
import { readUpTo } from "../bodies.ts";
import type { Work } from "../handle-once.ts";
import {
  bringsStatus,
  freesKey,
  repeatsAfterCutOff,
  type StoredOutcome,
  type StoreRules,
  storedOutcomeAfterCutOff,
} from "../remember.ts";
import { type Kept, readResponse } from "../stored-response.ts";
import { afterCollecting } from "../time-limit.ts";
import { followAwaitedReply } from "./awaited-reply.ts";
import { watchStatus } from "./handler-status.ts";
import { followLastAct } from "./last-action.ts";
import { overlay } from "./override-members.ts";
import { type Recorded, record } from "./recording.ts";
import { toHeaders } from "./response-head.ts";
import type { Output } from "./send.ts";

// A Node handler's work lasts until its response ends, even if the client disconnects. The response is stored unless it
// may have come from a timeout. A rejection, such as a 429, releases the key only if it came from the handler itself.
//
// These rules are frozen; see the table in docs/guides/responses.md. A handler that needs different behavior should
// call `commit()`.

export interface NodeCall<Given> {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The framework's response object. */
  readonly given: Given;
  /** Calls the handler. Must call `passOn` if the handler leaves the response to later code, as `next(error)` does. */
  callHandler(given: Given, passOn: (error: unknown, next: () => void) => void): unknown;
  /** Whether the framework's own timeout has fired. */
  hasTimedOut(): boolean;
}

export interface NodeWork extends Work {
  /** Resolves or rejects with the handler's result. The framework sends a resolved value as the response. */
  readonly result: Promise<unknown>;
  /** Lets the response end. */
  release(): void;
}

export function followHandler<Given extends object>(
  { request, response: target, given, callHandler, hasTimedOut }: NodeCall<Given>,
  output: Output,
  rules: StoreRules,
  lost: AbortSignal,
): NodeWork {
  const recording = record(request, target, output, rules.maxAnswerBytes);
  const statusBefore = target.statusCode;
  const ownStatuses = new Set<number>();
  const lastAct = followLastAct<number | "hang up">();
  let passedOn: { readonly error: unknown } | undefined;
  let isRunning = true;
  const awaitedReply = followAwaitedReply(target);
  const watched = watchStatus(given, target, give, (callbacks) => {
    lastAct.end();
    return awaitedReply.watch(callbacks);
  });
  const stopWatchingSocket = watchDestroy(target.req?.socket, () => lastAct.note("hang up"));
  // Stop recording only if the handler's last action was to destroy the socket. In any other case, a destroyed socket
  // means the client disconnected, and one of the handler's callbacks may still write the response.
  void lastAct.known.then((act) => {
    isRunning = false;
    if (act === "hang up") recording.stop();
  });
  lost.addEventListener("abort", recording.stop);

  function give(status: number): void {
    ownStatuses.add(status);
    lastAct.note(status);
  }

  function passOn(error: unknown, next: () => void): void {
    // An upstream timeout can set a status and stop the handler before sending its own response, so the error may have
    // come from that timeout.
    const isOvertaken = target.statusCode !== statusBefore && !ownStatuses.has(target.statusCode);
    if (!target.headersSent && !(error && isOvertaken)) passedOn = { error };
    if (error) {
      lastAct.note(meaningOf(error).status);
      recording.fail();
    }
    // Express closes the connection when it gets an error after a response.
    recording.afterEnd(next);
  }

  async function run(): Promise<unknown> {
    try {
      const value = await callHandler(watched, passOn);
      if (value instanceof Error) passOn(value, () => {});
      if (isResponse(value)) give(value.status);
      lastAct.end();
      return value;
    } catch (error) {
      const passed = new Promise<void>((resolve) => passOn(error || new Error("rejected"), resolve));
      lastAct.end();
      await passed;
      throw error;
    }
  }
  const result = run();
  const settled = result.catch(() => {});
  // A handler is stranded if it awaits a Fastify reply that will never settle. Normally, treat that handler as ended.
  // If doing so would release the key, leave the key in progress instead, because work that the handler started may
  // still be running.
  const stranded = awaitedReply.stranded.then(() => repeatsAfterCutOff(rules) && settled);
  const ended = Promise.race([settled, stranded]);

  /** Rejects if the handler's outcome is unknown. */
  async function classify(recorded: Recorded | undefined): Promise<StoredOutcome> {
    if (!recorded) throw new Error("the response was interrupted.");
    if (hasTimedOut()) throw new Error("the framework sent a timeout response.");
    const { status } = recorded;
    const response = toResponse(recorded);
    // Wait for the response to end even if it has no body. Writing the headers doesn't finish it.
    if (!response.body) await readUpTo(recorded.body, rules.maxAnswerBytes);
    const stored = { ...(await readResponse(response, rules)).stored, status };
    const error = passedOn?.error;
    const kept: Kept =
      bringsStatus(error) && !isHttpError(error) ? { ...stored, mayHaveWorked: true } : stored;
    if (status < 400) return kept;
    const said = error ? meaningOf(error) : response;
    const isFreeing = freesKey(said, rules);
    if (mayBeFromTheFront({ status, headers: response.headers }, isFreeing))
      throw new Error("the response may be from a timeout outside the handler.");
    if (!isFreeing) return kept;
    // Stopping delivers the withheld `finish` and `close` events, which the handler may be waiting for.
    recording.stop();
    // A timeout inside the handler may also set this status. Without Retry-After, release the key only if setting the
    // status was the handler's last action.
    if (mayBeTimeout(said.status) && !invitesRetry(said) && said.status !== (await lastAct.known))
      throw new Error("a timeout may have caused the response's error status.");
    return undefined;
  }

  function mayBeFromTheFront(head: Pick<Response, "status" | "headers">, isFreeing: boolean): boolean {
    const { status } = head;
    if (passedOn?.error) return false;
    const isTimeoutStatus = TIMEOUT_STATUSES.includes(status);
    // After `next()`, downstream code writes the response. It doesn't use the proxy from `watchStatus`, so there's no
    // record of who set the status.
    if (passedOn) return isTimeoutStatus || (isFreeing && mayBeTimeout(status));
    if (ownStatuses.has(status)) return false;
    // A 500 may have come from an upstream timeout only if the handler is still running. Once the handler has finished,
    // a 500 comes from the framework, for example when the framework can't serialize a value.
    const ending = classifyResponse(head);
    return isFreeing || isTimeoutStatus || ending === "refused" || (ending === "failed" && isRunning);
  }

  function invitesRetry({ headers }: Pick<Response, "headers">): boolean {
    return new Headers(headers).has("retry-after") && !rules.inherited?.get("retry-after");
  }

  const verdict = recording.begun
    .then(classify)
    .finally(recording.stop)
    .finally(stopWatchingSocket)
    // The outcome is unknown. Keep the key in progress for as long as the handler is known to be running.
    .catch(() => ended.then(() => storedOutcomeAfterCutOff(rules)));
  const mustNotWait = afterCollecting(recording.begun);
  return { result, release: recording.release, verdict, mustNotWait, abandon() {} };
}

const TIMEOUT_STATUSES = [408, 503, 504];
const WITHOUT_BODY = [204, 205, 304];

/** Statuses that Node allows but `Response` rejects become 500. */
function toResponse({ status, headers, body }: Recorded): Response {
  const init = { status: status >= 200 && status <= 599 ? status : 500, headers: toHeaders(headers) };
  return new Response(WITHOUT_BODY.includes(status) ? null : body, init);
}

/**
 * Only errors from http-errors or @fastify/error count as the handler's own response. Any other error's status may come
 * from an outgoing call that failed partway through the work.
 */
function isHttpError(error: unknown): boolean {
  const { name, expose } = Object(error);
  return typeof expose === "boolean" || name === "FastifyError";
}

function meaningOf(error: unknown): Pick<Response, "status" | "headers"> {
  const { statusCode = 500, headers } = Object(error);
  return isHttpError(error) ? { status: statusCode, headers } : { status: 500, headers: new Headers() };
}

/** Returns a function that stops watching. Test mocks may not have a real socket. */
function watchDestroy(socket: Socket | undefined, onCall: () => void): () => void {
  if (!socket?.destroy) return () => {};
  const destroy = socket.destroy.bind(socket);
  return overlay(socket, {
    destroy(error?: Error) {
      onCall();
      return destroy(error);
    },
  });
}
