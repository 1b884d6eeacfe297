import { HoldfastError } from "../../core/index.ts";

/**
 * Makes reading an outcome's `result` throw, because `undefined` would pass for what the function returned. The
 * property isn't enumerable, so the outcome can still be logged, copied, or sent as JSON.
 */
export function withUnstoredResult<Outcome extends object>(outcome: Outcome): Outcome {
  return Object.defineProperty(outcome, "result", {
    enumerable: false,
    get(): never {
      throw new HoldfastError(
        "refused",
        "the work is done, but its result wasn't stored because it was too large or not serializable. Return a " +
          "smaller, plain value, such as an ID.",
      );
    },
  });
}
