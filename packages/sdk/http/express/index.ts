import type { IncomingMessage, ServerResponse } from "node:http";
import type { NotInferred } from "../../runs/no-infer.ts";
import type { ParsedRequest } from "../node/convert-incoming-request.ts";
import { handleOnNode, type NodeHandler, type NodeOptions } from "../node/handle-idempotent-request.ts";
import { checkHandler, createGuard } from "../shared-idempotency-middleware.ts";

export { idempotentRun } from "../idempotent-handler-context.ts";

type Request = IncomingMessage & ParsedRequest;

/** Passing these to `next` skips the rest of a route or router. They aren't errors. */
const SKIP_ROUTE_VALUES: readonly unknown[] = ["route", "router"];

/**
 * Wraps an Express 4 or 5 handler or router to run once per `Idempotency-Key`. It has the same rules and options as
 * `idempotent` in `holdfast/idempotency`. Option callbacks receive `request` and `response`.
 *
 * Add authentication, rate limits, and a body parser before it. Requests are compared by `request.body`, or by raw bytes
 * if no parser has read them. Uploads in `request.file` and `request.files` are compared by content. If the handler
 * fails, your error handler's response is stored.
 *
 * Retries get a 409 `answer-not-kept` after `timeoutMs`, after a 408, 503, or 504 that was sent while the handler's
 * promise was pending, or if the client disconnected from a handler that streams its response.
 *
 * @throws HoldfastError `invalid-argument` for invalid options.
 * @example
 * ```ts
 * app.post("/orders", express.json(), idempotent(async (request, response) => {
 *   response.status(201).json(await createOrder(request.body));
 * }, { scope: (request) => request.user.id }));
 * ```
 */
export function idempotent<Handler extends NodeHandler>(
  handler: Handler,
  options: NotInferred<NodeOptions<Handler>>,
): Handler {
  checkHandler(handler);
  const guard = createGuard<[Request, ServerResponse]>("idempotent", options);

  // Returns its promise so an outer wrapper can tell when the handler finishes.
  function wrappedHandler(
    request: Request,
    response: ServerResponse,
    next: (error?: unknown) => void,
  ): Promise<unknown> {
    return handleOnNode(guard, {
      args: [request, response],
      request,
      response,
      headers: response.getHeaders(),
      needsExplicitHead: false,
      hasTimedOut: () => false,
      async callHandler(forwardToNext) {
        await handler(request, response, (error?: unknown) =>
          forwardToNext(SKIP_ROUTE_VALUES.includes(error) ? undefined : error, () => next(error)),
        );
      },
    }).catch((error: unknown) => next(error || new Error("The handler rejected without an error.")));
  }
  return wrappedHandler as Handler;
}
