import { onAbort } from "../abort-signals.ts";
import type { Clock } from "../clock.ts";
import { HoldfastError } from "../errors.ts";
import type { Subscribe } from "./store.ts";

/** Callbacks that a transport's `listen` uses to report subscription events. */
export interface ListenEvents {
  /** Call once the server confirms the subscription and no further messages will be missed. */
  ready(): void;
  /** Call for each message. */
  heard(message: string): void;
}

/**
 * Listens on a channel until the signal aborts. The promise must resolve or reject as soon as messages could be missed.
 */
export type Listen = (channel: string, events: ListenEvents, signal: AbortSignal) => Promise<unknown>;

/**
 * The server responded but doesn't offer subscriptions. Unlike an outage, this is permanent. A
 * `Listen` function reports it by resolving with this class.
 */
export class NoStreamsError extends HoldfastError {
  static override readonly kind: string = "NoStreamsError";
}

export function createSubscribe(clock: Clock, timeoutMs: number, listen: Listen): Subscribe {
  return (channel, onMessage, signal) =>
    new Promise((resolve, reject) => {
      if (signal.aborted) return reject(signal.reason);
      const controller = new AbortController();
      let resolveClosed = () => {};
      const closed = new Promise<void>((resolvePromise) => {
        resolveClosed = resolvePromise;
      });
      const endSubscription = (listenResult?: unknown) => {
        clock.clearTimeout(subscribeTimer);
        removeAbortListener();
        controller.abort();
        resolveClosed();
        const ErrorClass = listenResult === NoStreamsError ? NoStreamsError : HoldfastError;
        reject(new ErrorClass("unavailable", "the lock store did not accept the subscription."));
      };
      const subscribeTimer = clock.setTimeout(endSubscription, timeoutMs);
      const removeAbortListener = onAbort(signal, endSubscription);
      const ready = () => {
        clock.clearTimeout(subscribeTimer);
        resolve({ closed });
      };
      // Call `listen` now, not in a microtask: the signal could abort before `listen` has added its listener. The async
      // function turns a synchronous error into a rejection.
      (async () => listen(channel, { ready, heard: onMessage }, controller.signal))().then(
        endSubscription,
        endSubscription,
      );
    });
}
