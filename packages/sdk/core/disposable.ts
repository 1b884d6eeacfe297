/**
 * Adds `await using` support. Call this when creating the object, because some browsers lack `Symbol.asyncDispose` and
 * a polyfill may define it after this module loads.
 */
export function disposable<T extends object>(target: T, dispose: () => Promise<void>): T & AsyncDisposable {
  if (Symbol.asyncDispose && !(Symbol.asyncDispose in target))
    Object.defineProperty(target, Symbol.asyncDispose, {
      value: dispose,
      configurable: true,
      enumerable: true,
    });
  return target as T & AsyncDisposable;
}
