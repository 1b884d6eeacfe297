// Over HTTP/1.1, a browser allows six connections per host across all tabs, and each stream uses one. Tabs share a few
// stream slots to leave connections free for renewals and app requests. A tab without a slot polls.

/** Hidden tabs can only use the first slot, leaving the rest for visible tabs. */
const CONNECTION_SLOTS = [0, 1, 2];

/** True in a browser, unless the service is known to use HTTP/2 or HTTP/3. */
function needsConnectionSlot(url: string): boolean {
  if (globalThis.isSecureContext === undefined) return false;
  const resourceTimings = performance.getEntriesByType("resource") as PerformanceResourceTiming[];
  return !resourceTimings.some(
    ({ name, nextHopProtocol }) => name.startsWith(url) && /^h[23]/.test(nextHopProtocol),
  );
}

/** Returns the browser's own Web Locks API, even if the page replaced `navigator.locks`. Needs a secure context. */
function browserLocks(): LockManager | undefined {
  return Reflect.get(Object.getPrototypeOf(navigator), "locks", navigator);
}

/** True while the page is unloading or in the back/forward cache. */
let hasLeftPage = false;

function recordPageTransition({ type }: Event): void {
  hasLeftPage = type === "pagehide";
}

const isTabHidden = () => globalThis.document?.visibilityState === "hidden";

/**
 * Resolves immediately if no slot is free.
 *
 * @param stopStream - Must end the stream. Called if the tab becomes hidden while using a slot for visible tabs.
 */
export async function withStreamSlot(
  url: string,
  runStream: () => Promise<void>,
  stopStream: () => void,
): Promise<void> {
  if (!needsConnectionSlot(url)) return runStream();
  // Adding the same listener again has no effect.
  for (const type of ["pagehide", "pageshow"]) addEventListener(type, recordPageTransition, true);
  const { origin } = new URL(url);
  for (const slot of isTabHidden() ? CONNECTION_SLOTS.slice(0, 1) : [...CONNECTION_SLOTS].reverse()) {
    // Don't request a lock after `pagehide`. Its callback would run in the back/forward cache, and Chromium would
    // discard the page.
    if (hasLeftPage) return;
    const onVisibilityChange = () => {
      if (slot > 0 && isTabHidden()) stopStream();
    };
    const runWithLock = async (lock: Lock | null) => {
      if (!lock || (slot > 0 && isTabHidden())) return false;
      addEventListener("visibilitychange", onVisibilityChange);
      await runStream().finally(() => removeEventListener("visibilitychange", onVisibilityChange));
      return true;
    };
    if (
      await browserLocks()?.request(`holdfast:stream:${slot}:${origin}`, { ifAvailable: true }, runWithLock)
    )
      return;
  }
}
