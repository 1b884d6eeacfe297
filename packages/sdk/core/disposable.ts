/**
 * Call this as each object is created, not at module load. Some browsers lack `Symbol.asyncDispose`, and a polyfill may
 * not define it until later.
 */
export function makeDisposable<T extends object>(
  resource: T,
  dispose: () => Promise<void>,
): T & AsyncDisposable {
  if (Symbol.asyncDispose && !(Symbol.asyncDispose in resource))
    Object.defineProperty(resource, Symbol.asyncDispose, {
      value: dispose,
      configurable: true,
      enumerable: true,
    });
  return resource as T & AsyncDisposable;
}
