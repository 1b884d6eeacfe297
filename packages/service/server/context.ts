import type { Context } from "hono";

/** Keeps work alive after the response, with `waitUntil` where the runtime needs it. */
export function inBackground(c: Context): (work: Promise<unknown>) => void {
  return (work) => {
    const quiet = work.catch(() => {});
    try {
      c.executionCtx.waitUntil(quiet);
    } catch {
      // There is none in processes that outlive their requests, and it may have ended elsewhere.
    }
  };
}
