import { HoldfastError } from "../../core/index.ts";

// A result that couldn't be stored throws when it's used, because `undefined` would pass for what the function returned.

function throwUnstored(work: string): never {
  throw new HoldfastError(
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

const placeholders = /* @__PURE__ */ new WeakSet<object>();

/** Returns a stand-in for a bare result. It can be awaited and passed around, but reading from it throws. */
export function createPlaceholder(work: string): unknown {
  const fail = () => throwUnstored(work);
  const placeholder = new Proxy(
    {},
    {
      // `await` reads `then`, and type checks read the tag.
      get: (_, name) => (name === "then" || name === Symbol.toStringTag ? undefined : fail()),
      has: fail,
      ownKeys: fail,
      getOwnPropertyDescriptor: fail,
      set: fail,
    },
  );
  placeholders.add(placeholder);
  return placeholder;
}

export function isPlaceholder(value: unknown): boolean {
  return placeholders.has(value as object);
}
