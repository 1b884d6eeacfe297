// Over HTTP/1.1 a browser opens six connections to a host, for all its tabs together, and each stream occupies one. So
// the tabs share a few slots for streams, and the other connections stay free for renewals and for the app's own
// requests. A tab without a slot polls.

/** A hidden tab may use only the first, so that the tabs which somebody looks at find one. */
const SLOTS = [0, 1, 2];

/** Whether streams to the service need a slot: in a browser, unless the service is known to speak HTTP/2 or HTTP/3. */
function needsSlot(url: string): boolean {
  if (globalThis.isSecureContext === undefined) return false;
  const requests = performance.getEntriesByType("resource") as PerformanceResourceTiming[];
  return !requests.some(
    ({ name, nextHopProtocol }) => name.startsWith(url) && /^h[23]/.test(nextHopProtocol),
  );
}

/** The browser's own Web Locks, even if the page has replaced them. They exist in secure contexts only. */
function browserLocks(): LockManager | undefined {
  return Reflect.get(Object.getPrototypeOf(navigator), "locks", navigator);
}

/** True while the page is being left, and while it is in the back/forward cache. */
let isLeft = false;

function notePageTransition({ type }: Event): void {
  isLeft = type === "pagehide";
}

const isHidden = () => globalThis.document?.visibilityState === "hidden";

/**
 * Runs a stream if a slot is free, and resolves when it has ended; at once if there is none.
 *
 * @param giveUp - Must end the stream. It is called when the tab is hidden, if the slot is for visible tabs.
 */
export async function inSlot(url: string, stream: () => Promise<void>, giveUp: () => void): Promise<void> {
  if (!needsSlot(url)) return stream();
  // Adding the same listener again has no effect.
  for (const type of ["pagehide", "pageshow"]) addEventListener(type, notePageTransition, true);
  const { origin } = new URL(url);
  for (const slot of isHidden() ? SLOTS.slice(0, 1) : [...SLOTS].reverse()) {
    // The answer would run code in a cached page, for which Chromium discards the page.
    if (isLeft) return;
    const onVisibilityChange = () => {
      if (slot > 0 && isHidden()) giveUp();
    };
    const use = async (lock: Lock | null) => {
      if (!lock || (slot > 0 && isHidden())) return false;
      addEventListener("visibilitychange", onVisibilityChange);
      await stream().finally(() => removeEventListener("visibilitychange", onVisibilityChange));
      return true;
    };
    if (await browserLocks()?.request(`holdfast:stream:${slot}:${origin}`, { ifAvailable: true }, use))
      return;
  }
}
