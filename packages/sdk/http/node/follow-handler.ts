import type { ServerResponse } from "node:http";
import { isResponse } from "../../runs/results/response-rule.ts";
import { readUpTo } from "../bodies.ts";
import type { Work } from "../handle-once.ts";
import {
  freesKey,
  repeatsAfterCutOff,
  type StoreRules,
  type Verdict,
  verdictAfterCutOff,
} from "../remember.ts";
import { readResponse } from "../stored-response.ts";
import { afterCollecting } from "../time-limit.ts";
import { toHeaders } from "./head.ts";
import { watchStatus } from "./own-status.ts";
import { type Recorded, record } from "./recording.ts";
import type { Output } from "./send.ts";

// The work lasts until the response has ended, whether or not its caller is still there. The key remembers that
// response, whoever has given it. Only a refusal needs an author: it frees the key if it is the handler's own.

/** The handler of one request. */
export interface NodeCall<Given> {
  readonly response: ServerResponse;
  /** The response as the framework passes it to a handler. */
  readonly given: Given;
  /** A router has many steps. One of them may be a timeout, which answers while another is still at work. */
  readonly isRouter?: boolean;
  /** If the handler leaves the response to later code, as with `next(error)`, it does so through `passOn`. */
  callHandler(given: Given, passOn: (error: unknown, next: () => void) => void): unknown;
}

export interface NodeWork extends Work {
  /** Settles like the handler. A value is a response that the framework is going to send. */
  readonly result: Promise<unknown>;
  /** Lets the response end. */
  release(): void;
}

/** Calls the handler, and finds what the key remembers of it. */
export function followHandler<Given extends object>(
  { response: target, given, isRouter, callHandler }: NodeCall<Given>,
  output: Output,
  rules: StoreRules,
  lost: AbortSignal,
): NodeWork {
  const recording = record(target, output, rules.maxAnswerBytes);
  const ownStatuses = new Set<number>();
  let passedOn: { readonly error: unknown } | undefined;
  const watched = watchStatus(given, target, (status) => ownStatuses.add(status));
  lost.addEventListener("abort", recording.stop);

  function passOn(error: unknown, next: () => void): void {
    if (!target.headersSent) passedOn = { error };
    if (error) recording.fail();
    // Express closes the connection for an error that comes after the response.
    recording.afterEnd(next);
  }

  async function run(): Promise<unknown> {
    try {
      const value = await callHandler(watched, passOn);
      if (value instanceof Error) passedOn ??= { error: value };
      if (isResponse(value)) ownStatuses.add(value.status);
      return value;
    } catch (error) {
      await new Promise<void>((resolve) => passOn(error || new Error("rejected"), resolve));
      throw error;
    }
  }
  const result = run();
  const ended = result.catch(() => {});

  /** Rejects if it is not known what the handler has done. */
  async function judge(recorded: Recorded | undefined): Promise<Verdict> {
    if (!recorded) throw new Error("the response was cut off.");
    const { status } = recorded;
    const response = toResponse(recorded);
    // A response without a body has not ended with its headers either.
    if (!response.body) await readUpTo(recorded.body, rules.maxAnswerBytes);
    const stored = { ...(await readResponse(response, rules)).stored, status };
    if (status < 400) return stored;
    if (passedOn?.error) return errorFreesKey(passedOn.error, rules, isRouter) ? undefined : stored;
    if (!freesKey(response, rules)) return stored;
    // After `next()`, the rest of the request is the handler. It has no proxy, and has many steps like a router.
    if ((passedOn || isRouter) && mayBeTimeout(status)) throw new Error("the refusal may be a timeout's.");
    const isOwn = passedOn || ownStatuses.has(status);
    if (!isOwn) throw new Error("the refusal is not the handler's.");
    return undefined;
  }

  return {
    result,
    release: recording.release,
    verdict: recording.begun
      .then(judge)
      .finally(recording.stop)
      // The key stays in progress as long as the handler is known to run.
      .catch(() => ended.then(() => verdictAfterCutOff(rules))),
    mustNotWait: afterCollecting(recording.begun),
    abandon() {},
  };
}

const WITHOUT_BODY = [204, 205, 304];

/** Node allows statuses that `Response` refuses. They count as a 500. */
function toResponse({ status, headers, body }: Recorded): Response {
  const init = { status: status >= 200 && status <= 599 ? status : 500, headers: toHeaders(headers) };
  return new Response(WITHOUT_BODY.includes(status) ? null : body, init);
}

function mayBeTimeout(status: number): boolean {
  return status === 408 || status >= 500;
}

/**
 * Only an error that was made to be answered, by http-errors or @fastify/error, is a response of the handler's own. Any
 * other counts as a 500: its status may be that of a request that failed halfway through the work. So does that of
 * a timeout, whose route is still at work. The code of connect-timeout is known even if a function hides its router.
 */
function errorFreesKey(error: unknown, rules: StoreRules, isRouter = false): boolean {
  const { name, code, expose, statusCode, headers } = Object(error);
  const isMadeToBeAnswered = typeof expose === "boolean" || name === "FastifyError";
  const isTimeout = code === "ETIMEDOUT" || (isRouter && mayBeTimeout(statusCode));
  if (!isMadeToBeAnswered || isTimeout) return repeatsAfterCutOff(rules);
  return freesKey({ status: statusCode ?? 500, headers: new Headers(headers) }, rules);
}
