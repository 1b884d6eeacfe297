import { HoldfastError } from "../../core/index.ts";

// A result that couldn't be stored throws when it's used, because `undefined` would pass for what the function returned.

class UnstoredResultError extends HoldfastError {}

function throwUnstored(work: string): never {
  throw new UnstoredResultError(
    "refused",
    `${work} is done, but its result wasn't stored because it was too large or not serializable. Return a ` +
      "smaller, plain value, such as an ID.",
  );
}

/**
 * Makes reading an outcome's `result` throw. The property isn't enumerable, so the outcome can still be logged, copied,
 * or sent as JSON.
 */
export function withUnstoredResult<Outcome extends object>(outcome: Outcome): Outcome {
  return Object.defineProperty(outcome, "result", {
    enumerable: false,
    get: () => throwUnstored("the work"),
  });
}

/** Returns a stand-in for a bare result. It can be awaited and passed around, but reading from it throws. */
export function createPlaceholder(work: string): unknown {
  const fail = () => throwUnstored(work);
  // The target is what a log shows. It's an array, so that `Array.isArray(list) ? list : []` doesn't hide the error.
  return new Proxy([`the result of ${work} wasn't stored`], {
    // `await` reads `then`, and type checks read the tag.
    get: (_, name) => (name === "then" || name === Symbol.toStringTag ? undefined : fail()),
    has: fail,
    ownKeys: fail,
    getOwnPropertyDescriptor: fail,
    set: fail,
  });
}

/** Whether a placeholder in the value keeps it from being sent as JSON. */
export function hasPlaceholder(value: unknown): boolean {
  try {
    JSON.stringify(value);
    return false;
  } catch (error) {
    return Object(error).constructor === UnstoredResultError;
  }
}
