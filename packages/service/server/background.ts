import type { Context } from "hono";

/** Keeps work alive after the response, with `waitUntil` where the runtime needs it. */
export function inBackground(c: Context): (work: Promise<unknown>) => void {
  return (work) => {
    const quiet = work.catch(() => {});
    try {
      c.executionCtx.waitUntil(quiet);
    } catch {
      // Long-running processes have no execution context. On other runtimes, the context may have already ended.
    }
  };
}
