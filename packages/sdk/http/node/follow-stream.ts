import type { EventEmitter } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { withResolvers } from "../../runs/with-resolvers.ts";
import { keepBody } from "./keep-body.ts";
import type { KeptOpen } from "./keep-open.ts";
import { overlay } from "./overlay.ts";

// A stream may go on until its client leaves, so the close cannot stay hidden from its handler. What the handler writes
// after it has seen the close may be half a response, and is not stored. If it never looks, it still completes the
// response for a retry.

/** A stream may still be completed in this time, whether or not its handler looks. */
const WITHOUT_CALLER_MS = 1800;

export interface FollowedStream {
  /** Makes a call of Node that writes to the response. Node looks for a close too, which is not the handler's looking. */
  write(call: () => unknown): unknown;
  stop(): void;
}

/**
 * Must be called before the handler.
 *
 * @param onSeen - Called when the handler of a stream can see that its client has left.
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

  // The stand-ins of tests may lack these methods.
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
