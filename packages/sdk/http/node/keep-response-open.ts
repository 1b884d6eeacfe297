import type { ServerResponse } from "node:http";
import { Socket } from "node:net";
import { overrideMembers } from "./override-members.ts";

// Streams, file transfers, and compression stop silently when they see a closed response. There would then be no way to
// tell whether the handler finished, and a retry would get nothing. To prevent that, the response looks open to the
// handler until recording ends. Upstream middleware still sees the `close` event immediately, and the request object
// isn't changed.

const END_EVENTS = ["finish", "close"];

export interface OpenResponse {
  /** Whether the connection closed without the handler knowing. */
  isDisconnected(): boolean;
  /**
   * Runs `call` as soon as the handler listens for `close` or checks whether the response is closed. Runs it
   * immediately if the handler is already listening.
   */
  onCloseCheck(callback: () => void): void;
  /** Lets the handler see the response's real state. */
  stop(): void;
}

/** Must be called before the handler. */
export function keepResponseOpen(target: ServerResponse, onDisconnect: () => void): OpenResponse {
  const upstreamListeners = new Set(END_EVENTS.flatMap((event) => target.rawListeners(event)));
  const emit = target.emit.bind(target) as (event: string, ...args: unknown[]) => boolean;
  const deferredEvents = new Set<string>();
  let restoreClosedState: (() => void) | undefined;
  let isStopped = false;
  let notifyCloseCheck = () => {};

  function notify(event: string, group: "in front" | "handler"): void {
    for (const listener of target.rawListeners(event))
      if (upstreamListeners.has(listener) === (group === "in front")) listener.call(target);
  }

  function hideClose(): void {
    deferredEvents.add("close");
    restoreClosedState ??= fakeOpenState(target, () => notifyCloseCheck());
    // Wake any stream that's waiting for `drain`, because a closed connection never emits it.
    emit("drain");
    onDisconnect();
  }

  overrideMembers(target, {
    emit(event: string, ...args: unknown[]) {
      if (isStopped || !END_EVENTS.includes(event)) return emit(event, ...args);
      deferredEvents.add(event);
      notify(event, "in front");
      if (event === "close" && !isStopped) hideClose();
      return true;
    },
  });
  if (target.closed) hideClose();

  return {
    isDisconnected: () => restoreClosedState !== undefined,
    onCloseCheck(callback) {
      notifyCloseCheck = callback;
      target.on("newListener", (event) => event === "close" && queueMicrotask(callback));
      if (target.rawListeners("close").some((listener) => !upstreamListeners.has(listener))) callback();
    },
    stop() {
      if (isStopped) return;
      isStopped = true;
      restoreClosedState?.();
      restoreClosedState = undefined;
      // Deferred so that anything a listener throws surfaces as the app's own uncaught error.
      for (const event of deferredEvents) process.nextTick(notify, event, "handler");
    },
  };
}

/**
 * Returns an undo function.
 *
 * @param onCheck - Called when any code checks whether the response is closed.
 */
function fakeOpenState(target: ServerResponse, onCheck: () => void): () => void {
  // Provide a stand-in socket that isn't closed, because Express watches the socket while it sends a file.
  const socket = new Socket();
  const openState = {
    socket,
    closed: false,
    destroyed: false,
    writableFinished: false,
    writableNeedDrain: false,
  };
  const restore = overrideMembers(target, openState);
  for (const key of ["socket", "closed", "destroyed"] as const)
    Object.defineProperty(target, key, {
      get() {
        onCheck();
        return openState[key];
      },
      set: (value) => Reflect.set(openState, key, value),
    });
  return () => {
    restore();
    socket.destroy();
  };
}
