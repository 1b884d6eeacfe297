import { atMost, type Clock } from "../clock.ts";
import type { WakeUp } from "./wake-up.ts";

/** The notifications of one waiter, in order of arrival. */
export interface Inbox {
  put(wakeUp: WakeUp): void;
  /** The next notification, or undefined after `ms`. Rejects with the signal's reason. */
  next(ms: number, signal: AbortSignal | undefined): Promise<WakeUp | undefined>;
  close(): void;
}

export function createInbox(clock: Clock, close: () => void): Inbox {
  const unread: WakeUp[] = [];
  let onArrival = () => {};
  return {
    put(wakeUp) {
      unread.push(wakeUp);
      onArrival();
    },
    async next(ms, signal) {
      // Not even a timer of 0 ms, which fake timers would hold back.
      if (ms <= 0 || unread.length > 0) {
        signal?.throwIfAborted();
        return unread.shift();
      }
      const arrival = new Promise<void>((resolve) => {
        onArrival = resolve;
      });
      await atMost(clock, ms, arrival, signal);
      return unread.shift();
    },
    close,
  };
}
