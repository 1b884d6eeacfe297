import type { Context, Next } from "hono";
import type { RouterRoute } from "hono/types";

/** A middleware or handler and its route. The router shares these entries across requests. */
type RouterEntry = [handler: (c: Context, next: Next) => unknown, route: RouterRoute];

/**
 * The helpers in `hono/route` won't work here. They return copies of the entries, and they find the match through a
 * symbol that's different in each installed copy of Hono.
 */
export function getMatchedRouterEntries({ req }: Context): readonly RouterEntry[] {
  const request = req as unknown as Record<symbol, unknown>;
  for (const key of Object.getOwnPropertySymbols(Object.getPrototypeOf(req))) {
    const routerMatch = request[key];
    if (Array.isArray(routerMatch) && Array.isArray(routerMatch[0]))
      return routerMatch[0].map(([routerEntry]: [RouterEntry]) => routerEntry);
  }
  return [];
}
