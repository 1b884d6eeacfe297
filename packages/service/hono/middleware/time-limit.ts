import { checkMs } from "../../../sdk/core/check.ts";
import { sleep, systemClock } from "../../../sdk/core/clock.ts";
import { DAY_MS } from "../../../sdk/core/limits.ts";
import { Refusal } from "./refusal.ts";

/** @throws HoldfastError `invalid-argument`. */
export function checkTimeout(timeoutMs: number | undefined): number | undefined {
  return timeoutMs === undefined ? undefined : checkMs("timeoutMs", timeoutMs, 1, DAY_MS);
}

/**
 * Settles like the work.
 *
 * @throws Refusal 504 after `timeoutMs`. The work goes on.
 */
export async function withTimeout<T>(timeoutMs: number | undefined, work: Promise<T>): Promise<T> {
  if (timeoutMs === undefined) return work;
  const settled = new AbortController();
  const timeUp = sleep(systemClock, timeoutMs, settled.signal).then(() => {
    const detail = `The request was not completed within ${timeoutMs} ms. It is still running, and may take effect.`;
    throw new Refusal("timeout", detail);
  });
  try {
    return await Promise.race([work, timeUp]);
  } finally {
    settled.abort();
  }
}
