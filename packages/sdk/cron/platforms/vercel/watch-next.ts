import type { Exchange } from "./exchange.ts";

/** Express takes any other value for an error, unless it is falsy. */
const NO_ERRORS: readonly unknown[] = ["route", "router"];

type Next = (...passed: unknown[]) => unknown;

/** One call of a route, whose handler may pass an error to `next`. */
interface Watched<Args> {
  /** The arguments for the handler. */
  readonly args: Args;
  /** It counts as answered once an error is passed on, since the response is then that of the app's error handler. */
  readonly exchange: Exchange;
  /** Resolves when the handler passes on an error. */
  readonly passedOn: Promise<void>;
  /** Returns the result of the handler, or throws the error that it has passed to `next` or returned. */
  checkResult<T>(result: T): T;
}

/**
 * Notices an error that a handler passes to the `next` of Express. The response does not show it: the app's error handler
 * may choose any status, and if the response has begun, Express closes the connection and never ends it.
 */
export function watchNext<Args extends unknown[]>(given: Args, exchange: Exchange): Watched<Args> {
  const args = [...given] as Args;
  const [request, , next] = given as unknown[] as [{ next?: unknown }, unknown, unknown];
  let error: unknown;
  const passedOn = new Promise<void>((resolve) => {
    if (typeof next !== "function") return;
    const ofRequest = request.next;
    const watch =
      (passOn: Next): Next =>
      (...passed) => {
        if (passed[0] && !NO_ERRORS.includes(passed[0])) {
          error ??= passed[0];
          resolve();
        }
        // The errors of later routes are not the job's.
        else if (typeof ofRequest === "function") request.next = ofRequest;
        return passOn(...passed);
      };
    args[2] = watch(next as Next);
    // `res.sendFile` and `res.render` pass their errors to this one.
    if (typeof ofRequest === "function") request.next = watch(ofRequest as Next);
  });
  return {
    args,
    exchange: { ...exchange, hasAnswered: () => error !== undefined || exchange.hasAnswered() },
    passedOn,
    checkResult(result) {
      if (error !== undefined) throw error;
      // h3, and so Nuxt, treats a returned error like a thrown one.
      if (result instanceof Error) throw result;
      return result;
    },
  };
}
