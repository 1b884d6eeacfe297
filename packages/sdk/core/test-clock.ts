import { type Clock, systemClock } from "./clock.ts";

export interface TimerCountingClock extends Clock {
  readonly pending: number;
}

export function createTimerCountingClock(): TimerCountingClock {
  const pendingTimers = new Set<unknown>();
  return {
    ...systemClock,
    get pending() {
      return pendingTimers.size;
    },
    setTimeout: (fn, ms) => {
      const handle = systemClock.setTimeout(() => {
        pendingTimers.delete(handle);
        fn();
      }, ms);
      pendingTimers.add(handle);
      return handle;
    },
    clearTimeout: (handle) => {
      pendingTimers.delete(handle);
      systemClock.clearTimeout(handle);
    },
  };
}
