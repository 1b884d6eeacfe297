/**
 * Makes an object work with `await using`. Some browsers have no `Symbol.asyncDispose`, and a polyfill may define it
 * after this module was loaded, so call this when the object is created.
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
