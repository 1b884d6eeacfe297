import type { ServerResponse } from "node:http";

// Only the handler's own response can indicate that no work was done. An upstream timeout writes to the same object,
// and neither timing nor async context distinguishes the two. The handler therefore gets a proxy, and only a status set
// through that proxy counts as the handler's.

/**
 * @param frameworkResponse - The framework's response: `response`, or an object that contains it.
 * @param onStatus - Called when the handler sets a status, and again when it ends the response.
 * @param onAwait - Called when the handler returns or awaits Fastify's reply, which settles only once it's sent.
 * Receives the arguments to `then` and returns the ones to forward.
 */
export function trackHandlerStatus<FrameworkResponse extends object>(
  frameworkResponse: FrameworkResponse,
  response: ServerResponse,
  onStatus: (status: number) => void,
  onAwait: (callbacks: unknown[]) => unknown[],
): FrameworkResponse {
  const proxies = new Map<unknown, object>(
    [frameworkResponse, response].map((originalObject) => [originalObject, proxyOf(originalObject)]),
  );
  const toProxy = (value: unknown) => proxies.get(value) ?? value;
  let handlerStatus: number | undefined;

  function withStatusTracking<T>(action: () => T): T {
    if (response.writableEnded) return action();
    const statusBefore = response.statusCode;
    const result = action();
    const hasStatusChanged = response.statusCode !== statusBefore;
    if (hasStatusChanged) handlerStatus = response.statusCode;
    if (handlerStatus && (hasStatusChanged || response.writableEnded)) onStatus(handlerStatus);
    return result;
  }

  function proxyOf(originalObject: object): object {
    return new Proxy(originalObject, {
      set: (_, key, value) => withStatusTracking(() => Reflect.set(originalObject, key, value)),
      get(_, key) {
        const value: unknown = Reflect.get(originalObject, key);
        if (isReadOnly(originalObject, key)) return value;
        if (!isMethod(key, value)) return toProxy(value);
        // Call with the real object, because Node compares `this` with the response that owns the socket.
        return function (this: unknown, ...args: unknown[]) {
          const forwardedArgs = key === "then" ? onAwait(args) : args;
          const receiver = this === proxies.get(originalObject) ? originalObject : this;
          return toProxy(withStatusTracking(() => value.apply(receiver, forwardedArgs)));
        };
      },
    });
  }

  return toProxy(frameworkResponse) as FrameworkResponse;
}

/** JavaScript forbids a proxy from returning a different value for these members. */
function isReadOnly(object: object, key: PropertyKey): boolean {
  const descriptor = Object.getOwnPropertyDescriptor(object, key);
  return descriptor?.writable === false && !descriptor.configurable;
}

/** A function with properties is treated as an object, like Express's `response.app`. */
function isMethod(key: PropertyKey, value: unknown): value is (...args: unknown[]) => unknown {
  return typeof value === "function" && key !== "constructor" && Object.keys(value).length === 0;
}
