import { runAndAwaitBackgroundWork } from "../await-wait-until-promises.ts";
import type { IncomingRequest } from "./incoming-request.ts";

/**
 * Calls the handler and, in a Worker, waits for what it passes to `ctx.waitUntil`. QStash doesn't retry a message after
 * a successful response, so the response can't go first.
 *
 * @param rest - The route's arguments after the request or Hono's context.
 */
export function awaitWorkerBackgroundWork<Rest extends unknown[]>(
  { worker }: IncomingRequest,
  rest: Rest,
  callHandler: (rest: Rest) => Promise<unknown>,
): Promise<unknown> {
  if (!worker) return callHandler(rest);
  return runAndAwaitBackgroundWork(worker.ctx, (trackedCtx) => {
    if (worker.honoContext)
      Object.defineProperty(worker.honoContext, "executionCtx", { value: trackedCtx, configurable: true });
    return callHandler(rest.map((argument) => (argument === worker.ctx ? trackedCtx : argument)) as Rest);
  });
}
