/**
 * Returns a platform's context with some methods replaced. It's a proxy because the context can't be modified (the
 * platform and other jobs use it too) or copied (its native methods require the original as `this`).
 */
export function overrideMethods<Context extends object>(context: Context, overrides: object): Context {
  const ownerOf = (key: PropertyKey) => (Object.hasOwn(overrides, key) ? overrides : context);
  return new Proxy(context, {
    // Instrumentation overwrites a method with a wrapper. That write must not reach the original context.
    defineProperty: (_, key, descriptor) => Reflect.defineProperty(ownerOf(key), key, descriptor),
    get(_, key) {
      const owner = ownerOf(key);
      const value: unknown = Reflect.get(owner, key);
      return owner === context && typeof value === "function" ? value.bind(context) : value;
    },
  });
}
