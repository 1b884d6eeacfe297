import type { Context, Next } from "hono";
import type { RouterRoute } from "hono/types";

/** A middleware or handler and its route. The router shares these entries across requests. */
export type RouterEntry = [call: (c: Context, next: Next) => unknown, route: RouterRoute];

/**
 * The helpers in `hono/route` won't work here. They return copies of the entries, and they find the match through a
 * symbol that's different in each installed copy of Hono.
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
