import type { OutgoingHttpHeaders } from "node:http";
import { withResolvers } from "../../runs/with-resolvers.ts";
import type { Guard } from "../idempotency.ts";
import type { IdempotentOptions } from "../options.ts";
import { Problem } from "../problem.ts";
import { idempotentRun, setRun } from "../run.ts";
import { describeParsedBody, headOf, type ParsedRequest } from "./request.ts";
import { toHeaders } from "./response-head.ts";
import { bufferResponse, outputOf, send, sendInsteadOfHandler } from "./send.ts";
import { type NodeCall, type TrackedNodeHandler, trackHandler } from "./track-handler.ts";

/** A handler whose types are inferred from its route, so no framework has to be imported. */
// biome-ignore lint/suspicious/noExplicitAny: any other type would have to match the framework's types
export type NodeHandler = (...args: any[]) => unknown;

/** Idempotency options whose callbacks receive the handler's request and response. */
export type NodeOptions<Handler extends NodeHandler> = IdempotentOptions<
  [request: Parameters<Handler>[0], response: Parameters<Handler>[1]]
>;

export interface NodeExchange<Args extends readonly [ParsedRequest, object]>
  extends Omit<NodeCall<Args[1]>, "given"> {
  readonly args: Args;
  /** Headers set before the handler runs. */
  readonly headers: OutgoingHttpHeaders;
}

/**
 * Resolves or rejects with the handler's result. If the handler doesn't run, resolves to `undefined` once a response is
 * sent.
 */
export async function handleOnNode<Args extends readonly [ParsedRequest, object]>(
  guard: Guard<Args>,
  { args, request, response, headers, callHandler, hasTimedOut }: NodeExchange<Args>,
): Promise<unknown> {
  const [parsedRequest, given] = args;
  const head = headOf(request, parsedRequest.originalUrl ?? request.url ?? "/", response);
  const output = outputOf(response);
  const started = withResolvers<unknown>();
  let tracked: TrackedNodeHandler | undefined;

  async function respond(): Promise<unknown> {
    const outcome = await guard({
      request: head,
      args,
      platform: {},
      enclosingRun: idempotentRun(parsedRequest),
      readBody: (limits) => describeParsedBody(request, head, parsedRequest, limits),
      hasResponded: () => response.headersSent || hasTimedOut(),
      start(run, rules) {
        setRun(parsedRequest, run);
        const inheritedHeaders = toHeaders(Object.entries(headers));
        tracked = trackHandler(
          { request, response, given, callHandler, hasTimedOut },
          output,
          { ...rules, inheritedHeaders },
          run.signal,
        );
        // Return the handler's result to the framework without waiting for `guard`. `guard` waits for a response to
        // store, and the framework can't send that response until it sees the handler finish.
        started.resolve(tracked.result);
        return tracked;
      },
    }).catch((error: unknown) => {
      if (error instanceof Problem) return error.toResponse();
      tracked?.release();
      throw error;
    });
    if (outcome === "unguarded") return callHandler(given, (_, next) => next());
    if (outcome !== "answered") {
      const responseData = await bufferResponse(outcome, headers);
      if (!response.headersSent) (tracked ? sendInsteadOfHandler : send)(response, output, responseData);
    }
    tracked?.release();
    return tracked?.result;
  }

  return Promise.race([started.promise, respond()]);
}
