import type { EventEmitter } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { withResolvers } from "../../core/promise-with-resolvers.ts";
import type { KeptOpenResponse } from "./keep-response-open.ts";
import { overrideMembers } from "./patch-response-object.ts";
import { preserveRequestBody } from "./preserve-request-body.ts";

// `keepResponseOpen` hides a client's disconnect from the handler. But a streaming handler may keep running until its
// client disconnects, so this module reveals the disconnect after a grace period.
//
// A handler that sees the disconnect may stop early, so its response isn't stored. A handler that never checks for a
// disconnect still completes its response, which a retry can then get.

/** Grace period for completing a stream after a disconnect, whether or not the handler checks for one. */
const DISCONNECT_GRACE_MS = 1800;

export interface StreamDisconnectTracker {
  /**
   * Runs a Node call that writes to the response. If Node checks whether the response is closed during the call, that
   * doesn't count as the handler checking.
   */
  write(writeFn: () => unknown): unknown;
  stop(): void;
}

/**
 * Must be called before the handler.
 *
 * @param onDisconnectVisible - Called when a streaming handler can see that its client disconnected.
 */
export function trackStreamingDisconnect(
  request: IncomingMessage,
  response: ServerResponse,
  keptOpenResponse: KeptOpenResponse,
  clientDisconnected: Promise<void>,
  onDisconnectVisible: () => void,
): StreamDisconnectTracker {
  const writeStarted = withResolvers();
  const stopPreservingBody = preserveRequestBody(request);
  let isListeningForClose = false;
  let isInsideWrite = false;

  function onNewListener(event: string): void {
    isListeningForClose ||= event === "close" || event === "aborted";
  }

  function write(writeFn: () => unknown): unknown {
    writeStarted.resolve();
    isInsideWrite = true;
    try {
      return writeFn();
    } finally {
      isInsideWrite = false;
    }
  }

  async function revealDisconnect(): Promise<void> {
    await sleep(DISCONNECT_GRACE_MS, undefined, { ref: false });
    stopPreservingBody();
    if (isListeningForClose) onDisconnectVisible();
    else keptOpenResponse.onCloseCheck(() => isInsideWrite || onDisconnectVisible());
  }

  // Test mocks may lack these methods.
  const emitters: (EventEmitter | undefined)[] = [request, request.socket];
  for (const emitter of emitters) emitter?.on?.("newListener", onNewListener);
  const flushHeaders = response.flushHeaders?.bind(response);
  overrideMembers(response, { flushHeaders: () => write(flushHeaders) });
  void Promise.all([writeStarted.promise, clientDisconnected]).then(revealDisconnect);

  return {
    write,
    stop() {
      for (const emitter of emitters) emitter?.off?.("newListener", onNewListener);
      stopPreservingBody();
    },
  };
}
