import { invalid } from "../../core/errors.ts";
import type { Locks } from "../../core/index.ts";
import { checkName } from "../../core/names.ts";
import { segment } from "../transport/requests.ts";
import { unknownLock, type WatchedLock } from "./watched-lock.ts";
import { watcherOf } from "./watcher.ts";

/**
 * Follows who holds these locks and who waits for them, without joining a queue. All watches and waits of a client share
 * one stream. The token needs the scope `locks:read`.
 *
 * A change that is made through the service arrives at once. An expiry, a lock that an SDK takes directly, and any change
 * in a service without a history arrive within 15 seconds. A tab without a stream polls, at least every 30 seconds.
 *
 * @param onChange - Gets the state of each name, in the order of `names`: when they are first known, and after each change.
 * @returns a function that ends the watch.
 * @throws HoldfastError `invalid-argument` for a name that no lock can have. Other failures are in each state's `error`.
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
  if (typeof onChange !== "function") throw invalid("watchLocks needs a function to call with the states.");
  const watched = [...names];
  const watcher = watcherOf(client);
  let isScheduled = false;
  let hasEnded = false;
  // Changes that arrive together are reported together. An error of `onChange` does not reach the other watches.
  const schedule = () => {
    if (isScheduled) return;
    isScheduled = true;
    queueMicrotask(() => {
      isScheduled = false;
      if (!hasEnded) onChange(watched.map((name) => watcher.get(name) ?? unknownLock(name)));
    });
  };
  const remove = watcher.add(watched, schedule);
  if (watched.some((name) => watcher.get(name))) schedule();
  return () => {
    hasEnded = true;
    remove();
  };
}

/** @throws HoldfastError `invalid-argument` for a name with which the service would refuse the whole list. */
export function checkWatchedNames(names: readonly string[]): void {
  if (!Array.isArray(names)) throw invalid("the locks to watch must be a list of names.");
  for (const name of names) {
    checkName(name);
    segment("lock", name);
  }
}
