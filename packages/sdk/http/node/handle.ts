import type { OutgoingHttpHeaders } from "node:http";
import { withResolvers } from "../../runs/with-resolvers.ts";
import type { Guard } from "../guard.ts";
import type { IdempotentOptions } from "../options.ts";
import { Problem } from "../problem.ts";
import { idempotentRun, setRun } from "../run.ts";
import { followHandler, type NodeCall, type NodeWork } from "./follow-handler.ts";
import { toHeaders } from "./head.ts";
import { describeParsed, headOf, type ParsedRequest } from "./request.ts";
import { outputOf, readAnswer, send, sendInstead } from "./send.ts";

/** No framework is imported. The route that a handler is passed to gives it its types. */
// biome-ignore lint/suspicious/noExplicitAny: any other type would have to agree with those of the framework
export type NodeHandler = (...args: any[]) => unknown;

/** The options, whose functions get the request and the response of the handler. */
export type NodeOptions<Handler extends NodeHandler> = IdempotentOptions<
  [request: Parameters<Handler>[0], response: Parameters<Handler>[1]]
>;

/** One request of a framework that is built on Node's HTTP server. */
export interface NodeExchange<Args extends readonly [ParsedRequest, object]>
  extends Omit<NodeCall<Args[1]>, "given"> {
  /** The framework's request and response. */
  readonly args: Args;
  /** The headers that have been set before the handler. */
  readonly headers: OutgoingHttpHeaders;
}

/** Settles like the handler. If that does not run, it resolves to `undefined` when the caller has been answered. */
export async function handleOnNode<Args extends readonly [ParsedRequest, object]>(
  guard: Guard<Args>,
  { args, request, response, headers, callHandler, hasTimedOut }: NodeExchange<Args>,
): Promise<unknown> {
  const [parsed, given] = args;
  const head = headOf(request, parsed.originalUrl ?? request.url ?? "/", response);
  const output = outputOf(response);
  const started = withResolvers<unknown>();
  let work: NodeWork | undefined;

  async function answer(): Promise<unknown> {
    const outcome = await guard({
      request: head,
      args,
      platform: {},
      enclosing: idempotentRun(parsed),
      readBody: (limits) => describeParsed(request, head, parsed, limits),
      isAnswered: () => response.headersSent || hasTimedOut(),
      start(run, rules) {
        setRun(parsed, run);
        const inherited = toHeaders(Object.entries(headers));
        work = followHandler(
          { request, response, given, callHandler, hasTimedOut },
          output,
          { ...rules, inherited },
          run.signal,
        );
        // The framework has to see the handler's end before there can be a response to store.
        started.resolve(work.result);
        return work;
      },
    }).catch((error: unknown) => {
      if (error instanceof Problem) return error.toResponse();
      work?.release();
      throw error;
    });
    if (outcome === "unguarded") return callHandler(given, (_, next) => next());
    if (outcome !== "answered") {
      const ours = await readAnswer(outcome, headers);
      if (!response.headersSent) (work ? sendInstead : send)(response, output, ours);
    }
    work?.release();
    return work?.result;
  }

  return Promise.race([started.promise, answer()]);
}
