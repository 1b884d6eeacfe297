import { invalid } from "../../core/errors.ts";
import type { Locks } from "../../core/index.ts";
import { checkName } from "../../core/lock-names-and-keys.ts";
import { pathSegment } from "../transport/build-requests.ts";
import { watcherOf } from "./lock-watcher.ts";
import { unknownLock, type WatchedLock } from "./watched-lock.ts";

/**
 * Watches the holders and waiters of the given locks without joining a queue. A client's watches and waits share one
 * stream. Requires the `locks:read` scope.
 *
 * Changes made through the service arrive immediately. Expirations, locks acquired directly by an SDK, and all changes
 * in a service without history arrive within 15 seconds. A tab without a stream polls at least every 30 seconds.
 *
 * @param onChange - Receives the states in the order of `names`, once they're first known and after each change.
 * @returns a function that stops watching.
 * @throws HoldfastError `invalid-argument` for an invalid lock name. Other failures appear in each state's `error`.
 * @example
 * ```ts
 * const stop = watchLocks(client, ["document:1", "document:2"], (locks) => {
 *   for (const { name, status, holder } of locks) showBadge(name, holder?.user ?? status);
 * });
 * ```
 */
export function watchLocks(
  client: Locks,
  names: readonly string[],
  onChange: (locks: readonly WatchedLock[]) => void,
): () => void {
  checkWatchedNames(names);
  if (typeof onChange !== "function") throw invalid("watchLocks needs an onChange callback.");
  const watchedNames = [...names];
  const watcher = watcherOf(client);
  let isCallbackScheduled = false;
  let isWatchStopped = false;
  // The microtask batches simultaneous changes and isolates other watches from `onChange` errors.
  const scheduleOnChange = () => {
    if (isCallbackScheduled) return;
    isCallbackScheduled = true;
    queueMicrotask(() => {
      isCallbackScheduled = false;
      if (!isWatchStopped) onChange(watchedNames.map((name) => watcher.get(name) ?? unknownLock(name)));
    });
  };
  const removeWatch = watcher.add(watchedNames, scheduleOnChange);
  if (watchedNames.some((name) => watcher.get(name))) scheduleOnChange();
  return () => {
    isWatchStopped = true;
    removeWatch();
  };
}

/** @throws HoldfastError `invalid-argument` if a name would make the service reject the whole list. */
export function checkWatchedNames(names: readonly string[]): void {
  if (!Array.isArray(names)) throw invalid("the locks to watch must be an array of names.");
  for (const name of names) {
    checkName(name);
    pathSegment("lock", name);
  }
}
