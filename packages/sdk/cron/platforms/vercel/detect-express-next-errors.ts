import type { RequestAdapter } from "./request-adapter.ts";

/** Express treats any other truthy value as an error. */
const SKIP_ROUTE_VALUES: readonly unknown[] = ["route", "router"];

type NextCallback = (...nextArgs: unknown[]) => unknown;

interface NextCallbackTracker<Args> {
  readonly args: Args;
  /**
   * Its `hasResponded` also returns true once `next` receives an error, because the app's error handler then sends the
   * response.
   */
  readonly exchange: RequestAdapter;
  /** Resolves when the handler passes an error to `next`. */
  readonly errorForwarded: Promise<void>;
  checkResult<T>(result: T): T;
}

/**
 * Detects errors passed to Express's `next`. The response doesn't reveal them: the app's error handler can choose any
 * status, and if the response has already started, Express closes the connection without ending it.
 */
export function trackNextCallback<Args extends unknown[]>(
  routeArgs: Args,
  exchange: RequestAdapter,
): NextCallbackTracker<Args> {
  const args = [...routeArgs] as Args;
  const [request, , next] = routeArgs as unknown[] as [{ next?: unknown }, unknown, unknown];
  let forwardedError: unknown;
  const errorForwarded = new Promise<void>((resolve) => {
    if (typeof next !== "function") return;
    const requestNext = request.next;
    const wrapNext =
      (originalNext: NextCallback): NextCallback =>
      (...nextArgs) => {
        if (nextArgs[0] && !SKIP_ROUTE_VALUES.includes(nextArgs[0])) {
          forwardedError ??= nextArgs[0];
          resolve();
        }
        // The handler moved on to later routes. Stop watching `request.next`, because their errors aren't the job's.
        else if (typeof requestNext === "function") request.next = requestNext;
        return originalNext(...nextArgs);
      };
    args[2] = wrapNext(next as NextCallback);
    // `res.sendFile` and `res.render` pass their errors to `request.next`.
    if (typeof requestNext === "function") request.next = wrapNext(requestNext as NextCallback);
  });
  return {
    args,
    exchange: { ...exchange, hasResponded: () => forwardedError !== undefined || exchange.hasResponded() },
    errorForwarded,
    checkResult(result) {
      if (forwardedError !== undefined) throw forwardedError;
      return result;
    },
  };
}
