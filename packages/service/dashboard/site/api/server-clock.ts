import { type Signal, signal } from "@preact/signals";

/** Holds and leases are timed by the service's clock, because the local clock may be off by minutes. */

const CLOCK_UPDATE_INTERVAL_MS = 1000;

let clockOffsetMs = 0;
let bestRoundTripMs = Number.POSITIVE_INFINITY;

/** The service's current time. Updated every second while the page is visible. */
export const now: Signal<number> = signal(Date.now());

function serviceNow(): number {
  return Date.now() + clockOffsetMs;
}

interface TimestampedResponse {
  readonly asOf?: number;
  readonly now?: number;
  readonly jobs?: readonly TimestampedResponse[];
}

/**
 * Updates the offset between the local clock and the service's clock, if the response includes the service's time.
 * Ignores responses slower than the fastest one so far, because they give a less accurate offset.
 */
export function syncClock(
  { jobs = [], asOf, now: serverTime = asOf ?? jobs[0]?.now }: TimestampedResponse,
  requestedAt: number,
): void {
  const receivedAt = Date.now();
  if (serverTime === undefined || receivedAt - requestedAt > bestRoundTripMs) return;
  bestRoundTripMs = receivedAt - requestedAt;
  clockOffsetMs = serverTime - (requestedAt + receivedAt) / 2;
  now.value = serviceNow();
}

setInterval(() => {
  if (!document.hidden) now.value = serviceNow();
}, CLOCK_UPDATE_INTERVAL_MS);
document.addEventListener("visibilitychange", () => {
  if (!document.hidden) now.value = serviceNow();
});
