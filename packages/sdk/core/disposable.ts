/**
 * Call this as each object is created, not at module load. Some browsers lack `Symbol.asyncDispose`, and a polyfill may
 * not define it until later.
 */
export function makeDisposable<T extends object>(
  target: T,
  dispose: () => Promise<void>,
): T & AsyncDisposable {
  if (Symbol.asyncDispose && !(Symbol.asyncDispose in target))
    Object.defineProperty(target, Symbol.asyncDispose, {
      value: dispose,
      configurable: true,
      enumerable: true,
    });
  return target as T & AsyncDisposable;
}
