import { type Signal, signal } from "@preact/signals";

/** Holds and leases are timed by the service's clock, because the local clock may be off by minutes. */

const TICK_MS = 1000;

let ahead = 0;
let doubtMs = Number.POSITIVE_INFINITY;

/** The service's current time. Updated every second while the page is visible. */
export const now: Signal<number> = signal(Date.now());

function serviceNow(): number {
  return Date.now() + ahead;
}

interface Timed {
  readonly asOf?: number;
  readonly now?: number;
  readonly jobs?: readonly Timed[];
}

/**
 * Updates the offset between the local clock and the service's clock, if the response includes the service's time.
 * Ignores responses slower than the fastest one so far, because they give a less accurate offset.
 */
export function setClock(
  { jobs = [], asOf, now: then = asOf ?? jobs[0]?.now }: Timed,
  askedAt: number,
): void {
  const heardAt = Date.now();
  if (then === undefined || heardAt - askedAt > doubtMs) return;
  doubtMs = heardAt - askedAt;
  ahead = then - (askedAt + heardAt) / 2;
  now.value = serviceNow();
}

setInterval(() => {
  if (!document.hidden) now.value = serviceNow();
}, TICK_MS);
document.addEventListener("visibilitychange", () => {
  if (!document.hidden) now.value = serviceNow();
});
