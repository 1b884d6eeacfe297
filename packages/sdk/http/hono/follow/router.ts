import type { Context, Next } from "hono";
import type { RouterRoute } from "hono/types";

/** A middleware or handler and its route. The router shares these entries across requests. */
export type RouterEntry = [call: (c: Context, next: Next) => unknown, route: RouterRoute];

/**
 * Returns the router's entries that match the request. `hono/route` won't work here: it only returns copies of them,
 * and each copy of Hono has its own symbol for the match.
 */
export function matchedEntries({ req }: Context): readonly RouterEntry[] {
  const request = req as unknown as Record<symbol, unknown>;
  for (const key of Object.getOwnPropertySymbols(Object.getPrototypeOf(req))) {
    const match = request[key];
    if (Array.isArray(match) && Array.isArray(match[0]))
      return match[0].map(([entry]: [RouterEntry]) => entry);
  }
  return [];
}
