import type { Exchange } from "./exchange.ts";

/** Express takes any other value for an error, unless it is falsy. */
const NO_ERRORS: readonly unknown[] = ["route", "router"];

/** One call of a route, whose handler may pass an error to `next`. */
interface Watched<Args> {
  /** The arguments for the handler. */
  readonly args: Args;
  /** It counts as answered once an error is passed on, since the response is then that of the app's error handler. */
  readonly exchange: Exchange;
  /** Resolves when the handler passes on an error. */
  readonly passedOn: Promise<void>;
  throwIfPassedOn(): void;
}

/**
 * Notices an error that a handler passes to the `next` of Express. The response does not show it: the app's error handler
 * may choose any status, and if the response has begun, Express closes the connection and never ends it.
 */
export function watchNext<Args extends unknown[]>(given: Args, exchange: Exchange): Watched<Args> {
  const args = [...given] as Args;
  const next = given[2];
  let error: unknown;
  const passedOn = new Promise<void>((resolve) => {
    if (typeof next !== "function") return;
    args[2] = (...passed: unknown[]) => {
      if (passed[0] && !NO_ERRORS.includes(passed[0])) {
        error ??= passed[0];
        resolve();
      }
      return next(...passed);
    };
  });
  return {
    args,
    exchange: { ...exchange, hasAnswered: () => error !== undefined || exchange.hasAnswered() },
    passedOn,
    throwIfPassedOn() {
      if (error !== undefined) throw error;
    },
  };
}
