import type { ServerResponse } from "node:http";

// Only the handler's own response can say that nothing was done. A timeout in front writes to the same object, and
// neither the time nor the asynchronous context of a call tells the two apart. So the handler gets a proxy of that
// object, and a status is its own if it was set through the proxy.

/**
 * Returns the proxy for the handler.
 *
 * @param given - The framework's response: `target`, or an object that has it as a member.
 * @param onStatus - Called with the handler's status when it sets that, and again when it ends the response.
 * @param onAwait - Called when the handler returns or awaits Fastify's reply, which settles only once it is sent. It gets
 * the arguments of `then`, and returns those to pass on.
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
        // Node compares `this` with the response that a socket belongs to.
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

/** JavaScript lets no proxy give another value for such a member. */
function isReadOnly(object: object, key: PropertyKey): boolean {
  const member = Object.getOwnPropertyDescriptor(object, key);
  return member?.writable === false && !member.configurable;
}

/** A function with members is used as an object, like `response.app` in Express. */
function isMethod(key: PropertyKey, value: unknown): value is (...args: unknown[]) => unknown {
  return typeof value === "function" && key !== "constructor" && Object.keys(value).length === 0;
}
