import { sleep, systemClock } from "../../sdk/core/clock.ts";

/** Ends early if the signal aborts. */
export function pause(ms: number, signal: AbortSignal): Promise<void> {
  return sleep(systemClock, ms, signal).catch(() => {});
}
