import type { ServerResponse } from "node:http";
import { withResolvers } from "../../core/promise-with-resolvers.ts";

// After a timeout, the handler's output is discarded, but its status still tells whether it failed. Nested wrappers
// share this record, because one's timeout discards the output that the others are waiting for.

export interface LateResponse {
  /** The status that the handler has set so far. */
  status: number;
  /** Resolves to the status when the handler starts its response. */
  readonly started: Promise<number>;
  start(status: number): void;
}

const lateResponses = /* @__PURE__ */ new WeakMap<ServerResponse, LateResponse>();

/** Call it before the timeout's response is sent. */
export function expectLateResponse(response: ServerResponse): void {
  if (lateResponses.has(response)) return;
  const { promise, resolve } = withResolvers<number>();
  lateResponses.set(response, { status: response.statusCode, started: promise, start: resolve });
}

/** Returns `undefined` unless a wrapper has stopped waiting for the handler. */
export function lateResponseOf(response: ServerResponse): LateResponse | undefined {
  return lateResponses.get(response);
}
