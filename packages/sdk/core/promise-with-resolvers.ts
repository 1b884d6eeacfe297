/** `Promise.withResolvers`, which runtimes with only ES2022 lack. */
export function withResolvers<T = void>() {
  let resolve: (value: T | PromiseLike<T>) => void = () => {};
  let reject: (reason: unknown) => void = () => {};
  const promise = new Promise<T>((...resolverFunctions) => {
    [resolve, reject] = resolverFunctions;
  });
  return { promise, resolve, reject };
}
