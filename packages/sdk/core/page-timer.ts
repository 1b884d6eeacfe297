/** Whether this is a page in a browser. The stand-ins for pages in tests, such as jsdom, have no workers. */
export function isPage(): boolean {
  return typeof document === "object" && typeof Worker === "function";
}

/**
 * A timer of a page. In a hidden tab, Chromium runs a timer only once a minute if a chain of other timers has set it, as
 * with all renewals. This one calls its function from a message, which ends the chain, so it is at most a second late.
 */
export class PageTimer {
  readonly #handle: ReturnType<typeof setTimeout>;
  #isCleared = false;

  constructor(fn: () => void, ms: number) {
    this.#handle = setTimeout(() => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => {
        port1.close();
        if (!this.#isCleared) fn();
      };
      port2.postMessage(null);
    }, ms);
  }

  clear(): void {
    this.#isCleared = true;
    clearTimeout(this.#handle);
  }
}
