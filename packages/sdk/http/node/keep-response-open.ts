import type { ServerResponse } from "node:http";
import { Socket } from "node:net";
import { overlay } from "./override-members.ts";

// Streams, file transfers, and compression stop silently when they see a closed response. There would then be no way to
// tell whether the handler finished, and a retry would get nothing. To prevent that, the response looks open to the
// handler until recording ends. Upstream middleware still sees the `close` event immediately, and the request object
// isn't changed.

const END_EVENTS = ["finish", "close"];

export interface KeptOpen {
  /** Whether the connection closed without the handler knowing. */
  isCallerGone(): boolean;
  /**
   * Runs `call` as soon as the handler listens for `close` or checks whether the response is closed. Runs it
   * immediately if the handler is already listening.
   */
  onInterest(call: () => void): void;
  /** Lets the handler see the response's real state. */
  stop(): void;
}

/** Must be called before the handler. */
export function keepOpen(target: ServerResponse, onCallerGone: () => void): KeptOpen {
  const inFront = new Set(END_EVENTS.flatMap((event) => target.rawListeners(event)));
  const emit = target.emit.bind(target) as (event: string, ...args: unknown[]) => boolean;
  const withheld = new Set<string>();
  let showClosed: (() => void) | undefined;
  let isStopped = false;
  let showInterest = () => {};

  function notify(event: string, group: "in front" | "handler"): void {
    for (const listener of target.rawListeners(event))
      if (inFront.has(listener) === (group === "in front")) listener.call(target);
  }

  function hideClose(): void {
    withheld.add("close");
    showClosed ??= lookOpen(target, () => showInterest());
    // Wake any stream that's waiting for `drain`, because a closed connection never emits it.
    emit("drain");
    onCallerGone();
  }

  overlay(target, {
    emit(event: string, ...args: unknown[]) {
      if (isStopped || !END_EVENTS.includes(event)) return emit(event, ...args);
      withheld.add(event);
      notify(event, "in front");
      if (event === "close" && !isStopped) hideClose();
      return true;
    },
  });
  if (target.closed) hideClose();

  return {
    isCallerGone: () => showClosed !== undefined,
    onInterest(call) {
      showInterest = call;
      target.on("newListener", (event) => event === "close" && queueMicrotask(call));
      if (target.rawListeners("close").some((listener) => !inFront.has(listener))) call();
    },
    stop() {
      if (isStopped) return;
      isStopped = true;
      showClosed?.();
      showClosed = undefined;
      // Deferred so that anything a listener throws surfaces as the app's own uncaught error.
      for (const event of withheld) process.nextTick(notify, event, "handler");
    },
  };
}

/**
 * Returns an undo function.
 *
 * @param onAsk - Called when any code checks whether the response is closed.
 */
function lookOpen(target: ServerResponse, onAsk: () => void): () => void {
  // Provide a stand-in socket that isn't closed, because Express watches the socket while it sends a file.
  const socket = new Socket();
  const open = { socket, closed: false, destroyed: false, writableFinished: false, writableNeedDrain: false };
  const uncover = overlay(target, open);
  for (const key of ["socket", "closed", "destroyed"] as const)
    Object.defineProperty(target, key, {
      get() {
        onAsk();
        return open[key];
      },
      set: (value) => Reflect.set(open, key, value),
    });
  return () => {
    uncover();
    socket.destroy();
  };
}
