import { useMemo, useSyncExternalStore } from "react";
import type { Locks } from "../../core/index.ts";
import { watcherOf } from "../watch/lock-watcher.ts";
import { checkWatchedNames } from "../watch/watch-locks.ts";
import { unknownLock, type WatchedLock } from "../watch/watched-lock.ts";
import { useProvidedLocks } from "./locks-provider.ts";

/**
 * Returns each lock's holders and waiters, in the order of `names`, and re-renders on every change. It doesn't join any
 * queue. All components on a page share one stream, so each row in a list can call it separately. Requires the
 * `locks:read` scope. See `watchLocks` in `holdfast/client` for update latency.
 *
 * @param names - Compared by value.
 * @throws HoldfastError `invalid-argument` without a `LocksProvider`, or for an invalid lock name.
 * @example
 * ```tsx
 * const [lock] = useWatchedLocks([`document:${id}`]);
 * if (lock?.status === "held") return <span>{lock.holder?.user} is editing</span>;
 * return <span>{lock?.status === "free" ? "Free" : "Unknown"}</span>;
 * ```
 */
export function useWatchedLocks(names: readonly string[]): readonly WatchedLock[] {
  const locks = useProvidedLocks("useWatchedLocks");
  checkWatchedNames(names);
  const namesJson = JSON.stringify(names);
  const store = useMemo(() => createWatchStore(locks, JSON.parse(namesJson)), [locks, namesJson]);
  return useSyncExternalStore(store.subscribe, store.getSnapshot, store.getServerSnapshot);
}

function createWatchStore(locks: Locks, names: readonly string[]) {
  const watcher = watcherOf(locks);
  const unknownLocks = names.map((name) => unknownLock(name));
  let snapshot = unknownLocks;
  return {
    subscribe: (notify: () => void) => watcher.add(names, notify),
    getServerSnapshot: () => unknownLocks,
    /** React requires the same array until something changes. */
    getSnapshot() {
      const watchedLocks = unknownLocks.map((lockState) => watcher.get(lockState.name) ?? lockState);
      if (watchedLocks.some((lockState, i) => lockState !== snapshot[i])) snapshot = watchedLocks;
      return snapshot;
    },
  };
}
