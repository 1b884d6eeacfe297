import { DAY_MS } from "../core/argument-limits.ts";
import { raceTimeout, sleep, systemClock } from "../core/clock.ts";
import { checkMs } from "../core/validate-arguments.ts";
import { Problem } from "./problem-details.ts";

/** The statuses that timeout middleware usually responds with. */
export const TIMEOUT_STATUSES: readonly number[] = [408, 503, 504];

/** @throws HoldfastError `invalid-argument`. */
export function checkTimeout(timeoutMs: number | undefined): number | undefined {
  return timeoutMs === undefined ? undefined : checkMs("timeoutMs", timeoutMs, 1, DAY_MS);
}

/** @throws Problem 504 after `timeoutMs`. The work keeps running. */
export async function withTimeout<T>(timeoutMs: number | undefined, promise: Promise<T>): Promise<T> {
  if (timeoutMs === undefined) return promise;
  const timerController = new AbortController();
  const timeoutPromise = sleep(systemClock, timeoutMs, timerController.signal).then(() => {
    const detail = `The request didn't finish within ${timeoutMs} ms. It is still running and may take effect.`;
    throw new Problem("timeout", detail);
  });
  try {
    return await Promise.race([promise, timeoutPromise]);
  } finally {
    timerController.abort();
  }
}

/** How long a finished response can be delayed while it's being stored. The client should get it within a second. */
const MAX_STORAGE_WAIT_MS = 700;

/** Waits briefly for the work to settle, without canceling it. */
export async function waitBriefly(promise: Promise<unknown>): Promise<void> {
  await raceTimeout(systemClock, MAX_STORAGE_WAIT_MS, promise, undefined).catch(() => {});
}

/** If a body is still incomplete after this long, treat it as a stream, which must reach the client incrementally. */
const BUFFER_TIMEOUT_MS = 50;

/** Resolves when a started response can't be buffered any longer. */
export async function waitForBufferTimeout(responseStarted: Promise<unknown>): Promise<void> {
  await responseStarted;
  await sleep(systemClock, BUFFER_TIMEOUT_MS);
}
