import type { EventEmitter } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { withResolvers } from "../../runs/with-resolvers.ts";
import type { KeptOpen } from "./keep-response-open.ts";
import { overlay } from "./override-members.ts";
import { keepBody } from "./preserve-request-body.ts";

// `keepOpen` hides a client's disconnect from the handler. But a streaming handler may keep running until its client
// disconnects, so this module reveals the disconnect after a grace period.
//
// A handler that sees the disconnect may stop early, so its response isn't stored. A handler that never checks for a
// disconnect still completes its response, which a retry can then get.

/** Grace period for completing a stream after a disconnect, whether or not the handler checks for one. */
const WITHOUT_CALLER_MS = 1800;

export interface FollowedStream {
  /**
   * Runs a Node call that writes to the response. If Node checks whether the response is closed during the call, that
   * doesn't count as the handler checking.
   */
  write(call: () => unknown): unknown;
  stop(): void;
}

/**
 * Must be called before the handler.
 *
 * @param onSeen - Called when a streaming handler can see that its client disconnected.
 */
export function followStream(
  request: IncomingMessage,
  target: ServerResponse,
  connection: KeptOpen,
  callerGone: Promise<void>,
  onSeen: () => void,
): FollowedStream {
  const begun = withResolvers();
  const stopKeepingBody = keepBody(request);
  let watchesConnection = false;
  let isInNode = false;

  function noteListener(event: string): void {
    watchesConnection ||= event === "close" || event === "aborted";
  }

  function write(call: () => unknown): unknown {
    begun.resolve();
    isInNode = true;
    try {
      return call();
    } finally {
      isInNode = false;
    }
  }

  async function showClose(): Promise<void> {
    await sleep(WITHOUT_CALLER_MS, undefined, { ref: false });
    stopKeepingBody();
    if (watchesConnection) onSeen();
    else connection.onInterest(() => isInNode || onSeen());
  }

  // Test mocks may lack these methods.
  const emitters: (EventEmitter | undefined)[] = [request, request.socket];
  for (const emitter of emitters) emitter?.on?.("newListener", noteListener);
  const flushHeaders = target.flushHeaders?.bind(target);
  overlay(target, { flushHeaders: () => write(flushHeaders) });
  void Promise.all([begun.promise, callerGone]).then(showClose);

  return {
    write,
    stop() {
      for (const emitter of emitters) emitter?.off?.("newListener", noteListener);
      stopKeepingBody();
    },
  };
}
