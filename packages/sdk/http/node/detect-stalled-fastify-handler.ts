import type { ServerResponse } from "node:http";
import { withResolvers } from "../../core/promise-with-resolvers.ts";

// A handler may return or await Fastify's reply. If the response closes before it's sent, Fastify 5.12.8 resumes the
// handler, but 5.12.10 never does.

export interface AwaitedReplyTracker {
  watch(callbacks: readonly unknown[]): unknown[];
  /** Resolves if the handler is still waiting after its response closes, meaning it will never resume. */
  readonly handlerStalled: Promise<void>;
}

export function trackAwaitedReply(response: ServerResponse): AwaitedReplyTracker {
  const handlerStalled = withResolvers<void>();

  function watch(callbacks: readonly unknown[]): unknown[] {
    let hasSettled = false;
    const scheduleStallCheck = () => setImmediate(() => hasSettled || handlerStalled.resolve());
    if (response.closed) scheduleStallCheck();
    else response.once("close", scheduleStallCheck);
    return callbacks.map((callback) => {
      if (typeof callback !== "function") return callback;
      return (value: unknown) => {
        hasSettled = true;
        return callback(value);
      };
    });
  }

  return { watch, handlerStalled: handlerStalled.promise };
}
