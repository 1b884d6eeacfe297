import type { Context, Next } from "hono";

// Once a timeout has responded, Hono drops whatever a handler returns, so a late success and a late failure look the
// same in `c.res`. The only way to tell them apart is to see the handler's own result.

type RouteHandler = (c: Context, next: Next) => unknown;
/** The router shares these entries between requests. */
type RouterEntry = [handler: RouteHandler, route: unknown];

export type DownstreamResult = { readonly returned: unknown } | { readonly thrown: unknown };

/**
 * Returns a `next` that reports the result of each later middleware and handler, innermost first. Those that `every()`
 * or a sub-app's error handler wraps may be missed.
 */
export function watchDownstream(c: Context, next: Next, onResult: (result: DownstreamResult) => void): Next {
  const entries = getMatchedEntries(c);

  function watchEntry(index: number, dispatch: Next): Next {
    const entry = entries[index];
    if (!entry) return dispatch;
    // `dispatch` reads the entry synchronously, so it's restored before any other request can see it.
    return () => {
      const [handler] = entry;
      entry[0] = async (context, innerNext) => {
        entry[0] = handler;
        try {
          const returned = await handler(context, watchEntry(index + 1, innerNext));
          onResult({ returned });
          return returned;
        } catch (thrown) {
          onResult({ thrown });
          throw thrown;
        }
      };
      try {
        return dispatch();
      } finally {
        entry[0] = handler;
      }
    };
  }
  return watchEntry(c.req.routeIndex + 1, next);
}

/** `hono/route` returns copies, and finds the match through a symbol that differs in each installed copy of Hono. */
function getMatchedEntries({ req }: Context): readonly RouterEntry[] {
  for (const key of Object.getOwnPropertySymbols(Object.getPrototypeOf(req))) {
    const match: unknown = Reflect.get(req, key);
    if (Array.isArray(match) && Array.isArray(match[0]))
      return match[0].map(([entry]: [RouterEntry]) => entry);
  }
  return [];
}
