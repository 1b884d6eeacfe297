import { setTimeout as sleep } from "node:timers/promises";
import { beforeEach, inject } from "vitest";

/**
 * How long a shared machine might stall a test. Add it to any limit the test must not hit accidentally. It's 0 under
 * virtual time, where tests check exact limits.
 */
export const STALL_MS = inject("time") === "virtual" ? 0 : 600;

const HOUR_MS = 3_600_000;

/** Delays each test if necessary so it won't cross an hour boundary within `testDurationMs`. */
export function avoidHourBoundary(testDurationMs = 30_000): void {
  beforeEach(() => waitPastHourBoundary(testDurationMs));
}

/** Waits for the next hour if it begins within `ms`. */
export async function waitPastHourBoundary(ms: number): Promise<void> {
  const remainingMs = HOUR_MS - (Date.now() % HOUR_MS);
  if (remainingMs < ms) await sleep(remainingMs + 1000);
}

/**
 * The start of a past hour that's far from now, for daily schedules. Deliveries behave differently near the scheduled
 * time and an hour before it.
 */
export function distantPastTime(): Date {
  return new Date(Math.floor(Date.now() / HOUR_MS - 6) * HOUR_MS);
}

/** The UTC hour of `distantPastTime`. */
export function distantPastHour(): number {
  return distantPastTime().getUTCHours();
}
