import type { Exchange } from "./request-adapter.ts";

/** Express treats any other truthy value as an error. */
const NO_ERRORS: readonly unknown[] = ["route", "router"];

type Next = (...passed: unknown[]) => unknown;

interface Watched<Args> {
  readonly args: Args;
  /**
   * Its `hasAnswered` also returns true once `next` receives an error, because the app's error handler then sends the
   * response.
   */
  readonly exchange: Exchange;
  /** Resolves when the handler passes an error to `next`. */
  readonly passedOn: Promise<void>;
  checkResult<T>(result: T): T;
}

/**
 * Detects errors passed to Express's `next`. The response doesn't reveal them: the app's error handler can choose any
 * status, and if the response has already started, Express closes the connection without ending it.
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
        // The handler moved on to later routes. Stop watching `request.next`, because their errors aren't the job's.
        else if (typeof ofRequest === "function") request.next = ofRequest;
        return passOn(...passed);
      };
    args[2] = watch(next as Next);
    // `res.sendFile` and `res.render` pass their errors to `request.next`.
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
