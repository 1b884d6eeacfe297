import { AsyncLocalStorage } from "node:async_hooks";
import type { ServerResponse } from "node:http";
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
import { withResolvers } from "../with-resolvers.ts";
import { type Output, record } from "./recording.ts";

/** Calls the handler. If that leaves the response to later code, as with `next(error)`, it does so through `passOn`. */
export type CallHandler = (passOn: (error: unknown, next: () => void) => void) => unknown;

export interface NodeWork extends Work {
  /** Settles like the handler. A value is a response that the framework is going to send. */
  readonly result: Promise<unknown>;
  /** Lets the response end. */
  release(): void;
}

/**
 * Who has written a response. `successor`: the code to which the handler has left it, such as an error handler.
 * `other`: code that runs beside the handler, such as a timeout.
 */
type Author = "handler" | "successor" | "other";

/** All code shares one response object. What the handler has started is known by its asynchronous context. */
const handlerOf = /* @__PURE__ */ new AsyncLocalStorage<ServerResponse>();

/** Calls the handler, and finds what the key remembers of it. */
export function followHandler(
  call: CallHandler,
  target: ServerResponse,
  output: Output,
  rules: StoreRules,
): NodeWork {
  const begun = withResolvers<{ readonly response: Response; readonly author: Author }>();
  let passedOn: { readonly error: unknown } | undefined;
  let hasReturnedResponse = false;
  let isAbandoned = false;

  function currentAuthor(): Author {
    if (passedOn) return "successor";
    return hasReturnedResponse || handlerOf.getStore() === target ? "handler" : "other";
  }
  const recording = record(target, output, (response) =>
    begun.resolve({ response, author: currentAuthor() }),
  );

  function passOn(error: unknown, next: () => void): void {
    passedOn ??= { error };
    // Express closes the connection for an error that comes after the response.
    recording.afterEnd(next);
  }

  async function callHandler(): Promise<unknown> {
    try {
      const value = await handlerOf.run(target, call, passOn);
      hasReturnedResponse = value !== undefined;
      return value;
    } catch (error) {
      await new Promise<void>((resolve) => passOn(error, resolve));
      throw error;
    }
  }
  const result = callHandler();
  const ended = result.catch(() => {});
  // A stream that is piped into a closed connection never ends the response.
  target.once("close", () => ended.then(() => isAbandoned || recording.cutOff()));

  async function chooseWhatToStore(): Promise<Verdict> {
    const { response, author } = await begun.promise;
    const { stored, unread } = await readResponse(response, rules);
    unread.body?.cancel().catch(() => {});
    if (author === "handler") return freesKey(response, rules) ? undefined : stored;
    // Fastify gives an empty 200 for a handler that has ended without a response, or whose connection has.
    if (response.status < 400 && !(isAbandoned && author === "other")) return stored;
    if (author === "successor") return errorFreesKey(passedOn?.error, rules) ? undefined : stored;
    // The key stays in progress as long as the handler is known to run.
    await ended;
    return verdictAfterCutOff(rules);
  }

  return {
    result,
    release: recording.release,
    verdict: chooseWhatToStore().catch(() => verdictAfterCutOff(rules)),
    mustNotWait: afterCollecting(begun.promise),
    abandon() {
      isAbandoned = true;
    },
  };
}

/**
 * Only an error that was made to be answered, by http-errors or @fastify/error, is a response of the handler's own. Any
 * other counts as a 500: its status may be that of a request that failed halfway through the work.
 */
function errorFreesKey(error: unknown, rules: StoreRules): boolean {
  const { name, expose, statusCode, headers } = Object(error);
  if (typeof expose !== "boolean" && name !== "FastifyError") return repeatsAfterCutOff(rules);
  return freesKey({ status: statusCode ?? 500, headers: new Headers(headers) }, rules);
}
