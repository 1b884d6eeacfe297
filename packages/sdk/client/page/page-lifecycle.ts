export interface PageListener {
  /**
   * This handler can be interrupted at any point and then called again. It must keep its state until it has sent its
   * requests, so that the second call can still send them.
   */
  onHide(event: PageTransitionEvent): void;
  onShow(): void;
}

/**
 * Reports when the page unloads or returns from the back/forward cache. Returns an unsubscribe function.
 *
 * When Firefox closes a tab, it interrupts the running script once, at an arbitrary point, and skips `finally` blocks.
 * Later listeners still run, so a second listener retries if the first didn't finish.
 */
export function trackPageLifecycle({ onHide, onShow }: PageListener): () => void {
  let hasHandledPagehide = false;
  const primaryListener = (event: PageTransitionEvent) => {
    onHide(event);
    hasHandledPagehide = true;
  };
  const backupListener = (event: PageTransitionEvent) => {
    if (!hasHandledPagehide) onHide(event);
    hasHandledPagehide = false;
  };
  addEventListener("pagehide", primaryListener);
  addEventListener("pagehide", backupListener);
  addEventListener("pageshow", onShow);
  return () => {
    // A test environment such as jsdom may have removed its globals by the time a release finishes.
    globalThis.removeEventListener?.("pagehide", primaryListener);
    globalThis.removeEventListener?.("pagehide", backupListener);
    globalThis.removeEventListener?.("pageshow", onShow);
  };
}

/** Calls `onLeave` if the page unloads, or is unloading now. Returns an unsubscribe function. */
export function whenPageLeaves(onLeave: () => void): () => void {
  if (typeof document !== "object" || !globalThis.addEventListener) return () => {};
  // A listener that's added during an event isn't called for it.
  if (globalThis.event?.type === "pagehide") onLeave();
  return trackPageLifecycle({ onHide: onLeave, onShow() {} });
}
