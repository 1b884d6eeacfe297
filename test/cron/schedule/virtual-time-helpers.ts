import { MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";

// For tests under virtual time.

const MAX_TIMER_MS = 2 ** 31 - 1;

export async function sleepUntil(wallMs: number): Promise<void> {
  while (Date.now() < wallMs)
    await new Promise((resolve) => setTimeout(resolve, Math.min(wallMs - Date.now(), MAX_TIMER_MS)));
}

/** Returns the first whole minute after `afterMs` that satisfies `predicate`. */
export function nextMinute(afterMs: number, predicate: (time: Date) => boolean): number {
  // Reuse one date, because fake timers make the constructor slow and a search can span months.
  const time = new Date((Math.floor(afterMs / MINUTE_MS) + 1) * MINUTE_MS);
  while (!predicate(time)) time.setTime(time.getTime() + MINUTE_MS);
  return time.getTime();
}
