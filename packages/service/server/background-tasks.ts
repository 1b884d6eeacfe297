import type { Context } from "hono";

/** Keeps work alive after the response, with `waitUntil` where the runtime needs it. */
export function inBackground(c: Context): (promise: Promise<unknown>) => void {
  return (promise) => {
    const handledPromise = promise.catch(() => {});
    try {
      c.executionCtx.waitUntil(handledPromise);
    } catch {
      // Long-running processes have no execution context. On other runtimes, the context may have already ended.
    }
  };
}
