import { setTimeout as sleep } from "node:timers/promises";
import { beforeEach, inject } from "vitest";

/**
 * How long a shared machine may stop a test. Add it to each limit that the test must not reach by accident. It is 0
 * under virtual time, so the same test checks the exact limit there.
 */
export const STALL_MS = inject("time") === "virtual" ? 0 : 600;

const HOUR_MS = 3_600_000;

/** Starts each test so that it ends in the same hour, if it takes at most `testMs`. */
export function withinOneHour(testMs = 30_000): void {
  beforeEach(() => untilWithinOneHour(testMs));
}

/** Waits for the next hour if it begins within `ms`. */
export async function untilWithinOneHour(ms: number): Promise<void> {
  const leftMs = HOUR_MS - (Date.now() % HOUR_MS);
  if (leftMs < ms) await sleep(leftMs + 1000);
}

/** The UTC hour of a daily schedule that is far from now. Near its time, and an hour before, deliveries are special. */
export function distantHour(): number {
  return new Date(Date.now() - 6 * HOUR_MS).getUTCHours();
}
