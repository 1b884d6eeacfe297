import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from "node:http";
import { checkHandler, createGuard } from "../guard.ts";
import { handleOnNode, type NodeHandler, type NodeOptions } from "../node/handle.ts";
import type { ParsedRequest } from "../node/request.ts";

export { idempotentRun } from "../run.ts";

interface Request extends ParsedRequest {
  readonly raw: IncomingMessage;
}

interface Reply {
  readonly raw: ServerResponse;
  getHeaders(): OutgoingHttpHeaders;
}

/**
 * Makes a handler of Fastify run once for each `Idempotency-Key`, with the rules and the options of `idempotent` in
 * `holdfast/idempotency`. The functions among the options get `request` and `reply`.
 *
 * Requests are compared by `request.body`. A response is stored as it is sent, after the `onSend` hooks, so replays and
 * problems do not pass through those. If the handler fails, the response of your error handler is stored. Only an error
 * of the packages http-errors or `@fastify/error` can free the key with its status.
 *
 * @throws HoldfastError `invalid-argument` for invalid options. The wrapped handler rejects with it if the caller cannot
 * be identified, or if no parser has read the body.
 * @example
 * ```ts
 * app.post("/orders", idempotent(async (request, reply) => reply.code(201).send(await createOrder(request.body))));
 * ```
 */
export function idempotent<Handler extends NodeHandler>(
  handler: Handler,
  options: NoInfer<NodeOptions<Handler>> = {},
): Handler {
  checkHandler(handler);
  const guard = createGuard<[Request, Reply]>("idempotent", options);

  function wrapped(this: unknown, request: Request, reply: Reply): Promise<unknown> {
    return handleOnNode(guard, {
      args: [request, reply],
      request: request.raw,
      response: reply.raw,
      headers: reply.getHeaders(),
      callHandler: () => {
        const result = handler.call(this, request, reply);
        // A handler that is not async may send later. Awaiting the reply keeps Fastify from sending an empty one.
        return result === undefined ? reply : result;
      },
    });
  }
  return wrapped as Handler;
}
