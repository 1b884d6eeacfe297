import type { ServerResponse } from "node:http";
import { withResolvers } from "../../runs/with-resolvers.ts";

// A handler may return or await Fastify's reply. If the response closes before it is sent, Fastify 5.12.8 lets the handler
// go on, and 5.12.10 never does.

export interface AwaitedReply {
  /** Takes the arguments of the reply's `then`, and returns those to pass on. */
  watch(callbacks: readonly unknown[]): unknown[];
  /** Resolves if the handler still waits after its response has closed, and so will do no more. */
  readonly stranded: Promise<void>;
}

export function followAwaitedReply(target: ServerResponse): AwaitedReply {
  const stranded = withResolvers<void>();

  function watch(callbacks: readonly unknown[]): unknown[] {
    let hasSettled = false;
    const checkSoon = () => setImmediate(() => hasSettled || stranded.resolve());
    if (target.closed) checkSoon();
    else target.once("close", checkSoon);
    return callbacks.map((callback) => {
      if (typeof callback !== "function") return callback;
      return (value: unknown) => {
        hasSettled = true;
        return callback(value);
      };
    });
  }

  return { watch, stranded: stranded.promise };
}
