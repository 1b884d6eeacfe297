import { type Clock, raceTimeout } from "../clock.ts";
import type { WakeUpMessage } from "./wake-up-message.ts";

/** One waiter's notifications, in arrival order. */
export interface WakeUpInbox {
  put(wakeUp: WakeUpMessage): void;
  /** Resolves to the next notification, or undefined after `timeoutMs`. Rejects with the abort reason. */
  next(timeoutMs: number, signal: AbortSignal | undefined): Promise<WakeUpMessage | undefined>;
  close(): void;
}

export function createInbox(clock: Clock, close: () => void): WakeUpInbox {
  const unreadWakeUps: WakeUpMessage[] = [];
  let onWakeUpArrived = () => {};
  return {
    put(wakeUp) {
      unreadWakeUps.push(wakeUp);
      onWakeUpArrived();
    },
    async next(timeoutMs, signal) {
      // Avoid even a 0 ms timer, which would hang under fake timers.
      if (timeoutMs <= 0 || unreadWakeUps.length > 0) {
        signal?.throwIfAborted();
        return unreadWakeUps.shift();
      }
      const nextWakeUpPromise = new Promise<void>((resolve) => {
        onWakeUpArrived = resolve;
      });
      await raceTimeout(clock, timeoutMs, nextWakeUpPromise, signal);
      return unreadWakeUps.shift();
    },
    close,
  };
}
