/**
 * Tracks the listeners added to a signal from now on, to detect leaks in tests. Returns a live set of those not yet
 * removed. A `once` listener stays in the set until it's explicitly removed.
 *
 * @example
 * const { signal } = new AbortController();
 * const listeners = watchListeners(signal);
 * await locks.acquire("name", { signal });
 * expect(listeners.size).toBe(0);
 */
export function watchListeners(signal: AbortSignal): ReadonlySet<unknown> {
  const listeners = new Set<unknown>();
  const add = signal.addEventListener.bind(signal);
  const remove = signal.removeEventListener.bind(signal);
  signal.addEventListener = (...args: Parameters<typeof add>) => {
    listeners.add(args[1]);
    add(...args);
  };
  signal.removeEventListener = (...args: Parameters<typeof remove>) => {
    listeners.delete(args[1]);
    remove(...args);
  };
  return listeners;
}
