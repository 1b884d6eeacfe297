import { type Signal, signal } from "@preact/signals";
import { IDLE_AFTER_MS } from "./poll-interval.ts";

/** Whether this tab is idle. `activityEvents` emits `unused` and `used` when this changes. */
export const isIdle: Signal<boolean> = signal(false);
export const activityEvents: EventTarget = new EventTarget();

let lastActivityAt = 0;
let idleTimer: ReturnType<typeof setTimeout> | undefined;

/** Returns how long the tab had been idle at `time`. Negative if it's been used since. */
export function idleDurationAt(time: number): number {
  return time - lastActivityAt;
}

function setIdle(isNowIdle: boolean): void {
  if (isIdle.peek() === isNowIdle) return;
  isIdle.value = isNowIdle;
  activityEvents.dispatchEvent(new Event(isNowIdle ? "unused" : "used"));
}

function recordActivity(): void {
  if (document.hidden) return;
  lastActivityAt = Date.now();
  clearTimeout(idleTimer);
  idleTimer = setTimeout(() => setIdle(true), IDLE_AFTER_MS);
  setIdle(false);
}

for (const type of ["pointermove", "pointerdown", "keydown", "wheel", "hashchange", "visibilitychange"])
  addEventListener(type, recordActivity, { capture: true, passive: true });
recordActivity();
