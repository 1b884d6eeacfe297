import { type Clock, raceTimeout } from "../clock.ts";
import type { WakeUp } from "./wake-up-message.ts";

/** One waiter's notifications, in arrival order. */
export interface WakeUpInbox {
  put(wakeUp: WakeUp): void;
  /** Resolves to the next notification, or undefined after `timeoutMs`. Rejects with the abort reason. */
  next(timeoutMs: number, signal: AbortSignal | undefined): Promise<WakeUp | undefined>;
  close(): void;
}

export function createInbox(clock: Clock, close: () => void): WakeUpInbox {
  const unreadWakeUps: WakeUp[] = [];
  let onArrival = () => {};
  return {
    put(wakeUp) {
      unreadWakeUps.push(wakeUp);
      onArrival();
    },
    async next(timeoutMs, signal) {
      // Avoid even a 0 ms timer, which would hang under fake timers.
      if (timeoutMs <= 0 || unreadWakeUps.length > 0) {
        signal?.throwIfAborted();
        return unreadWakeUps.shift();
      }
      const nextArrival = new Promise<void>((resolve) => {
        onArrival = resolve;
      });
      await raceTimeout(clock, timeoutMs, nextArrival, signal);
      return unreadWakeUps.shift();
    },
    close,
  };
}
