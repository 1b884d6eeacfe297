import type { ServerResponse } from "node:http";
import { Socket } from "node:net";
import { overrideMembers } from "./patch-response-object.ts";

// Streams, file transfers, and compression stop silently when they see a closed response. There would then be no way to
// tell whether the handler finished, and a retry would get nothing. To prevent that, the response looks open to the
// handler until recording ends. Upstream middleware still sees the `close` event immediately, and the request object
// isn't changed.
//
// This replaces `emit` and fakes a socket, so it depends on the internals of Node and Express.

const END_EVENTS = ["finish", "close"];

export interface KeptOpenResponse {
  /** Whether the connection closed without the handler knowing. */
  isDisconnected(): boolean;
  /**
   * Runs `callback` as soon as the handler listens for `close` or checks whether the response is closed. Runs it
   * immediately if the handler is already listening.
   */
  onCloseCheck(callback: () => void): void;
  /** Lets the handler see the response's real state. */
  stop(): void;
}

/** Must be called before the handler. */
export function keepResponseOpen(response: ServerResponse, onDisconnect: () => void): KeptOpenResponse {
  const upstreamListeners = new Set(END_EVENTS.flatMap((event) => response.rawListeners(event)));
  const emit = response.emit.bind(response) as (event: string, ...args: unknown[]) => boolean;
  const deferredEvents = new Set<string>();
  let restoreClosedState: (() => void) | undefined;
  let isStopped = false;
  let notifyCloseCheck = () => {};

  function notifyListeners(event: string, listenerGroup: "upstream" | "handler"): void {
    for (const listener of response.rawListeners(event))
      if (upstreamListeners.has(listener) === (listenerGroup === "upstream")) listener.call(response);
  }

  function hideCloseFromHandler(): void {
    deferredEvents.add("close");
    restoreClosedState ??= simulateOpenResponse(response, () => notifyCloseCheck());
    // Wake any stream that's waiting for `drain`, because a closed connection never emits it.
    emit("drain");
    onDisconnect();
  }

  overrideMembers(response, {
    emit(event: string, ...args: unknown[]) {
      if (isStopped || !END_EVENTS.includes(event)) return emit(event, ...args);
      deferredEvents.add(event);
      notifyListeners(event, "upstream");
      if (event === "close" && !isStopped) hideCloseFromHandler();
      return true;
    },
  });
  if (response.closed) hideCloseFromHandler();

  return {
    isDisconnected: () => restoreClosedState !== undefined,
    onCloseCheck(callback) {
      notifyCloseCheck = callback;
      response.on("newListener", (event) => event === "close" && queueMicrotask(callback));
      if (response.rawListeners("close").some((listener) => !upstreamListeners.has(listener))) callback();
    },
    stop() {
      if (isStopped) return;
      isStopped = true;
      restoreClosedState?.();
      restoreClosedState = undefined;
      // Deferred so that anything a listener throws surfaces as the app's own uncaught error.
      for (const event of deferredEvents) process.nextTick(notifyListeners, event, "handler");
    },
  };
}

/**
 * Returns an undo function.
 *
 * @param onClosedStateRead - Called when any code checks whether the response is closed.
 */
function simulateOpenResponse(response: ServerResponse, onClosedStateRead: () => void): () => void {
  // Provide a stand-in socket that isn't closed, because Express watches the socket while it sends a file.
  const socket = new Socket();
  const openState = {
    socket,
    closed: false,
    destroyed: false,
    writableFinished: false,
    writableNeedDrain: false,
  };
  const restore = overrideMembers(response, openState);
  for (const key of ["socket", "closed", "destroyed"] as const)
    Object.defineProperty(response, key, {
      get() {
        onClosedStateRead();
        return openState[key];
      },
      set: (value) => Reflect.set(openState, key, value),
    });
  return () => {
    restore();
    socket.destroy();
  };
}
