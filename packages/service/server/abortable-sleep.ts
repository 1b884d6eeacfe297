import { systemClock } from "@holdfast/sdk";
import { sleep } from "@holdfast/sdk/internal";

/** Ends early if the signal aborts. */
export function sleepUnlessAborted(ms: number, signal: AbortSignal): Promise<void> {
  return sleep(systemClock, ms, signal).catch(() => {});
}
