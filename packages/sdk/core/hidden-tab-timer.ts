/** Detects a real browser page. Emulators such as jsdom don't have `Worker`. */
export function isPage(): boolean {
  return typeof document === "object" && typeof Worker === "function";
}

/**
 * In hidden tabs, Chromium throttles chained timers, such as renewals, to once a minute. This timer breaks the chain by
 * running its callback from a message event, so it's at most a second late.
 */
export class HiddenTabTimer {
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
