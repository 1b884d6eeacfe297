/**
 * Tracks the listeners added to a signal from now on, to detect leaks in tests. Returns a live set of those not yet
 * removed. A `once` listener stays in the set until it's explicitly removed.
 *
 * @example
 * ```ts
 * const { signal } = new AbortController();
 * const listeners = watchListeners(signal);
 * await locks.acquire("name", { signal });
 * expect(listeners.size).toBe(0);
 * ```
 */
export function watchListeners(signal: AbortSignal): ReadonlySet<unknown> {
  const listeners = new Set<unknown>();
  const originalAdd = signal.addEventListener.bind(signal);
  const originalRemove = signal.removeEventListener.bind(signal);
  signal.addEventListener = (...args: Parameters<typeof originalAdd>) => {
    listeners.add(args[1]);
    originalAdd(...args);
  };
  signal.removeEventListener = (...args: Parameters<typeof originalRemove>) => {
    listeners.delete(args[1]);
    originalRemove(...args);
  };
  return listeners;
}
