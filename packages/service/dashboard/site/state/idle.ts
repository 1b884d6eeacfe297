import { type Signal, signal } from "@preact/signals";
import { UNUSED_AFTER_MS } from "./poll-interval.ts";

/** Whether this tab is idle. `attention` emits `unused` and `used` when this changes. */
export const isUnused: Signal<boolean> = signal(false);
export const attention: EventTarget = new EventTarget();

let usedAt = 0;
let timer: ReturnType<typeof setTimeout> | undefined;

/** Returns how long the tab had been idle at `time`. Negative if it's been used since. */
export function unusedMsAt(time: number): number {
  return time - usedAt;
}

function change(unused: boolean): void {
  if (isUnused.peek() === unused) return;
  isUnused.value = unused;
  attention.dispatchEvent(new Event(unused ? "unused" : "used"));
}

function noteUse(): void {
  if (document.hidden) return;
  usedAt = Date.now();
  clearTimeout(timer);
  timer = setTimeout(() => change(true), UNUSED_AFTER_MS);
  change(false);
}

for (const type of ["pointermove", "pointerdown", "keydown", "wheel", "hashchange", "visibilitychange"])
  addEventListener(type, noteUse, { capture: true, passive: true });
noteUse();
