import type { Context, Next } from "hono";
import type { RouterRoute } from "hono/types";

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

/** `undefined` in processes that outlive their requests. */
export function waitUntilOf(c: Context): ((work: Promise<unknown>) => void) | undefined {
  try {
    const { executionCtx } = c;
    return (work) => executionCtx.waitUntil(work);
  } catch {
    // Hono throws without an execution context.
    return undefined;
  }
}

/** A middleware or a handler, and its route, as the router keeps them for all requests. */
export type RouterEntry = [call: (c: Context, next: Next) => unknown, route: RouterRoute];

/** `hono/route` cannot be used: it has only copies, and each copy of Hono has its own symbol for the match. */
export function matchedEntries({ req }: Context): readonly RouterEntry[] {
  const request = req as unknown as Record<symbol, unknown>;
  for (const key of Object.getOwnPropertySymbols(Object.getPrototypeOf(req))) {
    const match = request[key];
    if (Array.isArray(match) && Array.isArray(match[0]))
      return match[0].map(([entry]: [RouterEntry]) => entry);
  }
  return [];
}
