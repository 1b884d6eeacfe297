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

/** `Promise.withResolvers`, which Node 20 lacks. */
export function withResolvers<T = void>() {
  let resolve: (value: T | PromiseLike<T>) => void = () => {};
  const promise = new Promise<T>((settle) => {
    resolve = settle;
  });
  return { promise, resolve };
}

export interface MatchedRoute {
  readonly path: string;
  /** Handlers of Hono have one parameter, middleware has a second one: `next`. */
  readonly handler: (...args: never[]) => unknown;
}

/** `matchedRoutes` of `hono/route` needs the app's own copy of Hono: each has its own symbol for the routes. */
export function matchedRoutes({ req }: Context): readonly MatchedRoute[] {
  const request = req as unknown as Record<symbol, [[[unknown, MatchedRoute], unknown][]] | undefined>;
  for (const key of Object.getOwnPropertySymbols(Object.getPrototypeOf(req))) {
    const [matched] = Array.isArray(request[key]) ? request[key] : [];
    if (Array.isArray(matched)) return matched.map(([[, route]]) => route);
  }
  return [];
}
