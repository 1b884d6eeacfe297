import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { endingOf, isResponse, mayBeTimeout } from "../../runs/results/response-rule.ts";
import { readUpTo } from "../bodies.ts";
import type { Work } from "../handle-once.ts";
import {
  bringsStatus,
  freesKey,
  repeatsAfterCutOff,
  type StoreRules,
  type Verdict,
  verdictAfterCutOff,
} from "../remember.ts";
import { type Kept, readResponse } from "../stored-response.ts";
import { afterCollecting } from "../time-limit.ts";
import { followAwaitedReply } from "./awaited-reply.ts";
import { toHeaders } from "./head.ts";
import { followLastAct } from "./last-act.ts";
import { overlay } from "./overlay.ts";
import { watchStatus } from "./own-status.ts";
import { type Recorded, record } from "./recording.ts";
import type { Output } from "./send.ts";

// The work lasts until the response has ended, whether or not its caller is still there. The key remembers that
// response, unless a timeout may have given it. A refusal frees the key only if it is the handler's own.
//
// These rules are frozen: docs/guides/responses.md has them as a table. A handler that they do not fit calls `commit()`.

/** The handler of one request. */
export interface NodeCall<Given> {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The response as the framework passes it to a handler. */
  readonly given: Given;
  /** If the handler leaves the response to later code, as with `next(error)`, it does so through `passOn`. */
  callHandler(given: Given, passOn: (error: unknown, next: () => void) => void): unknown;
  /** Whether the framework's own timeout has fired. */
  hasTimedOut(): boolean;
}

export interface NodeWork extends Work {
  /** Settles like the handler. A value is a response that the framework is going to send. */
  readonly result: Promise<unknown>;
  /** Lets the response end. */
  release(): void;
}

/** Calls the handler, and finds what the key remembers of it. */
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
  // Otherwise a destroyed socket is a caller that has left, and a callback may still answer.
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
    // A timeout in front may have set its status and stopped the handler, and not have sent its response yet.
    const isOvertaken = target.statusCode !== statusBefore && !ownStatuses.has(target.statusCode);
    if (!target.headersSent && !(error && isOvertaken)) passedOn = { error };
    if (error) {
      lastAct.note(meaningOf(error).status);
      recording.fail();
    }
    // Express closes the connection for an error that comes after the response.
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
  // Work that a stranded handler has begun may go on, so a key that would be freed stays in progress.
  const stranded = awaitedReply.stranded.then(() => repeatsAfterCutOff(rules) && settled);
  const ended = Promise.race([settled, stranded]);

  /** Rejects if it is not known what the handler has done. */
  async function judge(recorded: Recorded | undefined): Promise<Verdict> {
    if (!recorded) throw new Error("the response was cut off.");
    if (hasTimedOut()) throw new Error("the response is that of the framework's timeout.");
    const { status } = recorded;
    const response = toResponse(recorded);
    // A response without a body has not ended with its headers either.
    if (!response.body) await readUpTo(recorded.body, rules.maxAnswerBytes);
    const stored = { ...(await readResponse(response, rules)).stored, status };
    const error = passedOn?.error;
    const kept: Kept =
      bringsStatus(error) && !isMadeToBeAnswered(error) ? { ...stored, mayHaveWorked: true } : stored;
    if (status < 400) return kept;
    const said = error ? meaningOf(error) : response;
    const isFreeing = freesKey(said, rules);
    if (mayBeFromTheFront({ status, headers: response.headers }, isFreeing))
      throw new Error("the response may be that of a timeout in front.");
    if (!isFreeing) return kept;
    // The handler may be waiting for the events of its response.
    recording.stop();
    // A timeout may also be hidden inside the handler.
    if (mayBeTimeout(said.status) && !invitesRetry(said) && said.status !== (await lastAct.known))
      throw new Error("the refusal may be a timeout's.");
    return undefined;
  }

  function mayBeFromTheFront(head: Pick<Response, "status" | "headers">, isFreeing: boolean): boolean {
    const { status } = head;
    if (passedOn?.error) return false;
    const isTimeoutStatus = TIMEOUT_STATUSES.includes(status);
    // After `next()`, the rest of the request is the handler. It has no proxy, so only the status is known.
    if (passedOn) return isTimeoutStatus || (isFreeing && mayBeTimeout(status));
    if (ownStatuses.has(status)) return false;
    // A 500 after the handler's end is the framework's, as for a value that it cannot serialize.
    const ending = endingOf(head);
    return isFreeing || isTimeoutStatus || ending === "refused" || (ending === "failed" && isRunning);
  }

  function invitesRetry({ headers }: Pick<Response, "headers">): boolean {
    return new Headers(headers).has("retry-after") && !rules.inherited?.get("retry-after");
  }

  const verdict = recording.begun
    .then(judge)
    .finally(recording.stop)
    .finally(stopWatchingSocket)
    // The key stays in progress as long as the handler is known to run.
    .catch(() => ended.then(() => verdictAfterCutOff(rules)));
  const mustNotWait = afterCollecting(recording.begun);
  return { result, release: recording.release, verdict, mustNotWait, abandon() {} };
}

const TIMEOUT_STATUSES = [408, 503, 504];
const WITHOUT_BODY = [204, 205, 304];

/** Node allows statuses that `Response` refuses. They count as a 500. */
function toResponse({ status, headers, body }: Recorded): Response {
  const init = { status: status >= 200 && status <= 599 ? status : 500, headers: toHeaders(headers) };
  return new Response(WITHOUT_BODY.includes(status) ? null : body, init);
}

/**
 * Only an error of http-errors or @fastify/error is a response of the handler's own. The status of any other may be that
 * of a request that failed halfway through the work.
 */
function isMadeToBeAnswered(error: unknown): boolean {
  const { name, expose } = Object(error);
  return typeof expose === "boolean" || name === "FastifyError";
}

function meaningOf(error: unknown): Pick<Response, "status" | "headers"> {
  const { statusCode = 500, headers } = Object(error);
  return isMadeToBeAnswered(error)
    ? { status: statusCode, headers }
    : { status: 500, headers: new Headers() };
}

/** Returns the function that ends this. The stand-ins of tests may have no such socket. */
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
