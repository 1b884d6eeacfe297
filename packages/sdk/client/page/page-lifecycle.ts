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
export function followPage({ onHide, onShow }: PageListener): () => void {
  let hasFinished = false;
  const first = (event: PageTransitionEvent) => {
    onHide(event);
    hasFinished = true;
  };
  const second = (event: PageTransitionEvent) => {
    if (!hasFinished) onHide(event);
    hasFinished = false;
  };
  addEventListener("pagehide", first);
  addEventListener("pagehide", second);
  addEventListener("pageshow", onShow);
  return () => {
    removeEventListener("pagehide", first);
    removeEventListener("pagehide", second);
    removeEventListener("pageshow", onShow);
  };
}
