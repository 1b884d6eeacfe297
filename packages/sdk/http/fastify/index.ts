import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from "node:http";
import { withResolvers } from "../../core/promise-with-resolvers.ts";
import type { NotInferred } from "../../runs/no-infer.ts";
import { isResponse } from "../../runs/results/classify-response.ts";
import { idempotentRun } from "../idempotent-handler-context.ts";
import type { ParsedRequest } from "../node/convert-incoming-request.ts";
import { handleOnNode, type NodeHandler, type NodeOptions } from "../node/handle-idempotent-request.ts";
import { overrideMembers } from "../node/patch-response-object.ts";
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
  send(payload?: unknown): unknown;
  /** Added by `@fastify/compress`. */
  compress?(payload: unknown): unknown;
  then(...callbacks: unknown[]): unknown;
  getHeaders(): OutgoingHttpHeaders;
}

/**
 * Wraps a Fastify handler to run once per `Idempotency-Key`. It has the same rules and options as `idempotent` in
 * `holdfast/idempotency`. Option callbacks receive `request` and `reply`.
 *
 * Requests are compared by `request.body`. Responses are stored as sent, after `onSend` hooks, so replays and problem
 * responses bypass those hooks. If the handler fails, your error handler's response is stored.
 *
 * Retries get a 409 `answer-not-kept` after `timeoutMs` or `handlerTimeout`, after a 408, 503, or 504 that was sent
 * while the handler's promise was pending, or if the client disconnected from a handler that streams its response.
 *
 * @throws HoldfastError `invalid-argument` for invalid options.
 * @example
 * ```ts
 * app.post("/orders", idempotent(async (request) => createOrder(request.body), { scope: (request) => request.user.id }));
 * ```
 */
export function idempotent<Handler extends NodeHandler>(
  handler: Handler,
  options: NotInferred<NodeOptions<Handler>>,
): Handler {
  checkHandler(handler);
  const guard = createGuard<[Request, Reply]>("idempotent", options);

  async function wrappedHandler(this: unknown, request: Request, reply: Reply): Promise<unknown> {
    const replyAwaited = withResolvers();
    const streamSent = withResolvers();
    const payloadSent = withResolvers<{ readonly payload: unknown }>();
    let isReplyAwaited = false;
    let hasWholeBody = false;
    let isCompressingWholeBody = false;
    // Awaiting the reply waits for it to be sent, so a handler that does so is no longer working.
    const { then, send, compress } = reply;
    // biome-ignore lint/suspicious/noThenProperty: the reply is already a thenable
    reply.then = (...callbacks) => {
      isReplyAwaited = true;
      // A sent reply makes nobody wait, and this call may come from an error handler that returned it.
      if (!reply.sent) replyAwaited.resolve();
      return then.apply(reply, callbacks);
    };
    // After a disconnect, Fastify may cancel a stream without writing, and then end the response as if it were empty.
    reply.send = (body) => {
      hasWholeBody = isCompressingWholeBody || !isStream(body);
      if (!hasWholeBody) streamSent.resolve();
      else if (idempotentRun(request)) hideHttp2Reset(reply.raw);
      payloadSent.resolve({ payload: body });
      return send.call(reply, body);
    };
    if (compress)
      reply.compress = (body) => {
        isCompressingWholeBody = !isStream(body);
        try {
          return compress.call(reply, body);
        } finally {
          isCompressingWholeBody = false;
        }
      };
    const payload = await handleOnNode(guard, {
      args: [request, reply],
      request: request.raw,
      response: reply.raw,
      headers: reply.getHeaders(),
      needsExplicitHead: true,
      hasTimedOut: () => hasTimedOut(request),
      handlerIdle: replyAwaited.promise,
      streamSent: streamSent.promise,
      payloadSent: payloadSent.promise,
      hasWholeBody: () => hasWholeBody,
      callHandler: () => {
        const result = handler.call(this, request, reply);
        // A non-async handler may send later. Awaiting the reply prevents Fastify from sending an empty response.
        return result === undefined ? reply : result;
      },
    });
    // If the client disconnected, Fastify skips sending an empty response. Send it here so it's stored for a retry,
    // unless the handler awaited the reply, in which case it may still send one.
    const isSendSkipped = !reply.sent && !reply.raw.headersSent && request.raw.socket?.destroyed;
    if (payload === undefined && isSendSkipped && !isReplyAwaited && idempotentRun(request)) reply.send();
    return payload;
  }
  return wrappedHandler as Handler;
}

/** Fastify drops a hook's stream without piping it if the client has reset its HTTP/2 stream. */
function hideHttp2Reset(response: ServerResponse): void {
  const { stream } = Object(response);
  if (!stream) return;
  const openStream = Object.create(stream, { closed: { value: false } });
  overrideMembers(response, {
    get stream() {
      return stream.closed ? openStream : stream;
    },
  });
}

/** Fastify also streams the body of a `Response`. */
function isStream(payload: unknown): boolean {
  const { pipe, getReader } = Object(isResponse(payload) ? payload.body : payload);
  return typeof (pipe ?? getReader) === "function";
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
