import { useMemo, useSyncExternalStore } from "react";
import type { Locks } from "../../core/index.ts";
import { checkWatchedNames } from "../watch/watch-locks.ts";
import { unknownLock, type WatchedLock } from "../watch/watched-lock.ts";
import { watcherOf } from "../watch/watcher.ts";
import { useProvidedLocks } from "./provider.ts";

/**
 * Returns who holds these locks and who waits for them, in the order of `names`, and renders again after each change. It
 * joins no queue. All components of a page share one stream, so each row of a list may call it with its own name. The
 * token needs the scope `locks:read`. `watchLocks` of `holdfast/client` says how current the states are.
 *
 * @param names - Compared by content.
 * @throws HoldfastError `invalid-argument` without a `LocksProvider`, or for a name that no lock can have.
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
  const store = useMemo(() => createStore(locks, JSON.parse(namesJson)), [locks, namesJson]);
  return useSyncExternalStore(store.subscribe, store.getSnapshot, store.getServerSnapshot);
}

function createStore(locks: Locks, names: readonly string[]) {
  const watcher = watcherOf(locks);
  const unknown = names.map((name) => unknownLock(name));
  let snapshot = unknown;
  return {
    subscribe: (notify: () => void) => watcher.add(names, notify),
    getServerSnapshot: () => unknown,
    /** React needs the same list for as long as nothing has changed. */
    getSnapshot() {
      const states = unknown.map((state) => watcher.get(state.name) ?? state);
      if (states.some((state, i) => state !== snapshot[i])) snapshot = states;
      return snapshot;
    },
  };
}
