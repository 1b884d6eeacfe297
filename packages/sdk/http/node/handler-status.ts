import type { ServerResponse } from "node:http";

// Only the handler's own response can indicate that no work was done. An upstream timeout writes to the same object,
// and neither timing nor async context distinguishes the two. The handler therefore gets a proxy, and only a status set
// through that proxy counts as the handler's.

/**
 * @param given - The framework's response: `target`, or an object that contains it.
 * @param onStatus - Called when the handler sets a status, and again when it ends the response.
 * @param onAwait - Called when the handler returns or awaits Fastify's reply, which settles only once it's sent.
 * Receives the arguments to `then` and returns the ones to forward.
 */
export function watchStatus<Given extends object>(
  given: Given,
  target: ServerResponse,
  onStatus: (status: number) => void,
  onAwait: (callbacks: unknown[]) => unknown[],
): Given {
  const proxies = new Map<unknown, object>([given, target].map((real) => [real, proxyOf(real)]));
  const forHandler = (value: unknown) => proxies.get(value) ?? value;
  let own: number | undefined;

  function watched<T>(act: () => T): T {
    if (target.writableEnded) return act();
    const before = target.statusCode;
    const result = act();
    const isChanged = target.statusCode !== before;
    if (isChanged) own = target.statusCode;
    if (own && (isChanged || target.writableEnded)) onStatus(own);
    return result;
  }

  function proxyOf(real: object): object {
    return new Proxy(real, {
      set: (_, key, value) => watched(() => Reflect.set(real, key, value)),
      get(_, key) {
        const value: unknown = Reflect.get(real, key);
        if (isReadOnly(real, key)) return value;
        if (!isMethod(key, value)) return forHandler(value);
        // Call with the real object, because Node compares `this` with the response that owns the socket.
        return function (this: unknown, ...args: unknown[]) {
          const passed = key === "then" ? onAwait(args) : args;
          const self = this === proxies.get(real) ? real : this;
          return forHandler(watched(() => value.apply(self, passed)));
        };
      },
    });
  }

  return forHandler(given) as Given;
}

/** JavaScript forbids a proxy from returning a different value for these members. */
function isReadOnly(object: object, key: PropertyKey): boolean {
  const member = Object.getOwnPropertyDescriptor(object, key);
  return member?.writable === false && !member.configurable;
}

/** A function with properties is treated as an object, like Express's `response.app`. */
function isMethod(key: PropertyKey, value: unknown): value is (...args: unknown[]) => unknown {
  return typeof value === "function" && key !== "constructor" && Object.keys(value).length === 0;
}
