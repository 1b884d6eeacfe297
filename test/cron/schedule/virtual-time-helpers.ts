import { MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";

// For tests under virtual time.

const MAX_TIMER_MS = 2 ** 31 - 1;

export async function sleepUntil(wallMs: number): Promise<void> {
  while (Date.now() < wallMs)
    await new Promise((resolve) => setTimeout(resolve, Math.min(wallMs - Date.now(), MAX_TIMER_MS)));
}

/** Returns the first whole minute after `afterMs` that satisfies `predicate`. */
export function nextMinute(afterMs: number, predicate: (time: Date) => boolean): number {
  let timestamp = (Math.floor(afterMs / MINUTE_MS) + 1) * MINUTE_MS;
  while (!predicate(new Date(timestamp))) timestamp += MINUTE_MS;
  return timestamp;
}
