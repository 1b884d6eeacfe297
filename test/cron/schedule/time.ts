import { MINUTE_MS } from "../../../packages/sdk/runs/validate.ts";

// For tests under virtual time.

const MAX_TIMER_MS = 2 ** 31 - 1;

export async function goTo(wallMs: number): Promise<void> {
  while (Date.now() < wallMs)
    await new Promise((resolve) => setTimeout(resolve, Math.min(wallMs - Date.now(), MAX_TIMER_MS)));
}

/** Returns the first whole minute after `afterMs` that satisfies `accepts`. */
export function nextMinute(afterMs: number, accepts: (time: Date) => boolean): number {
  let at = (Math.floor(afterMs / MINUTE_MS) + 1) * MINUTE_MS;
  while (!accepts(new Date(at))) at += MINUTE_MS;
  return at;
}
