import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from "node:http";
import type { NotInferred } from "../../runs/no-infer.ts";
import { idempotentRun } from "../idempotent-handler-context.ts";
import type { ParsedRequest } from "../node/convert-incoming-request.ts";
import { handleOnNode, type NodeHandler, type NodeOptions } from "../node/handle-idempotent-request.ts";
import { checkHandler, createGuard } from "../shared-idempotency-middleware.ts";

export { idempotentRun };

interface Request extends ParsedRequest {
  readonly raw: IncomingMessage;
  readonly routeOptions?: { readonly handlerTimeout?: number };
  readonly signal?: AbortSignal;
}

interface Reply {
  readonly raw: ServerResponse;
  readonly sent: boolean;
  send(): unknown;
  getHeaders(): OutgoingHttpHeaders;
}

/**
 * Wraps a Fastify handler to run once per `Idempotency-Key`. It has the same rules and options as `idempotent` in
 * `holdfast/idempotency`. Option callbacks receive `request` and `reply`.
 *
 * Requests are compared by `request.body`. Responses are stored as sent, after `onSend` hooks, so replays and problem
 * responses bypass those hooks. If the handler fails, your error handler's response is stored. Only errors from
 * http-errors or `@fastify/error` can release the key through their status.
 *
 * The handler gets a reply proxy, so its rejections aren't confused with an upstream timeout. If the client
 * disconnects, the handler can still send the reply, so a retry gets it.
 *
 * A 408 or 503 releases the key if it has Retry-After or is the handler's last action. Any other 408 or 503 could come
 * from a timeout. A `handlerTimeout` response never releases the key. After `idempotentRun(request).commit()`, nothing
 * does.
 *
 * Over HTTP/2, retries after `timeoutMs` get a 409. They can also get one if you combine it with `handlerTimeout`.
 *
 * @throws HoldfastError `invalid-argument` for invalid options.
 * @example
 * ```ts
 * app.post("/orders", idempotent(async (request, reply) => reply.code(201).send(await createOrder(request.body))));
 * ```
 */
export function idempotent<Handler extends NodeHandler>(
  handler: Handler,
  options: NotInferred<NodeOptions<Handler>> = {},
): Handler {
  checkHandler(handler);
  const guard = createGuard<[Request, Reply]>("idempotent", options);

  async function wrappedHandler(this: unknown, request: Request, reply: Reply): Promise<unknown> {
    const payload = await handleOnNode(guard, {
      args: [request, reply],
      request: request.raw,
      response: reply.raw,
      headers: reply.getHeaders(),
      needsExplicitHead: true,
      hasTimedOut: () => hasTimedOut(request),
      callHandler: (handlerReply) => {
        const result = handler.call(this, request, handlerReply);
        // A non-async handler may send later. Awaiting the reply prevents Fastify from sending an empty response.
        return result === undefined ? handlerReply : result;
      },
    });
    // If the client disconnected, Fastify skips sending an empty response. Send it here so it's stored for a retry.
    const isSendSkipped = !reply.sent && !reply.raw.headersSent && request.raw.socket?.destroyed;
    if (payload === undefined && isSendSkipped && idempotentRun(request)) reply.send();
    return payload;
  }
  return wrappedHandler as Handler;
}

/**
 * Reads `request.signal` only if `handlerTimeout` is set. Otherwise, reading it would make Fastify create the signal.
 */
function hasTimedOut(request: Request): boolean {
  return (
    Boolean(request.routeOptions?.handlerTimeout) &&
    request.signal?.reason?.code === "FST_ERR_HANDLER_TIMEOUT"
  );
}
