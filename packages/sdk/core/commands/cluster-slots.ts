import { groupBy } from "../array-helpers.ts";
import { buildLockKeys } from "../lock-names-and-keys.ts";
import type { RunOptions, Store } from "../store/store.ts";

/** Returns a lock's slot. One script can operate on multiple locks in the same slot. */
export type SlotOf = (name: string) => number | string;

/**
 * Stores that rejected a multi-lock script with a cross-slot error. That error is the only way to detect a cluster
 * behind a single endpoint (Azure Managed Redis, Redis Cloud). These stores get one request per lock, since two locks
 * rarely share one of the 16,384 slots.
 */
const shardedStores = new WeakSet<Store>();

export function createSlotLookup(store: Store, namespace: string): SlotOf {
  return (name) =>
    store.slotOf?.(buildLockKeys(namespace, name)[0] as string) ?? (shardedStores.has(store) ? name : 0);
}

/** Whether all locks are in one slot, as far as we know. */
export function hasOneSlot(store: Store): boolean {
  return !store.slotOf && !shardedStores.has(store);
}

/** Whether this is a cross-slot error. If so, marks the store as sharded, so later scripts get one lock each. */
export function detectCrossSlot(store: Store, error: unknown): boolean {
  // Match on the message, because the store may come from another copy of this package.
  const isCrossSlot = String((error as Error | undefined)?.message).includes("(CROSSSLOT)");
  if (isCrossSlot) shardedStores.add(store);
  return isCrossSlot;
}

/**
 * Maximum locks per script, to stay within Upstash's time limit of about 250 ms. The limit is lower for scripts that
 * modify locks, because a change may require a handover, which takes about twice as long as a read.
 */
export const MAX_LOCKS_PER_WRITE = 50;
const MAX_LOCKS_PER_READ = 100;

/**
 * Sends one request per slot with up to `maxGroupSize` rows each, falling back to one request per row after a
 * cross-slot error. Returns results in the order of `items`.
 */
export async function requestPerSlot<Item, T>(
  store: Store,
  items: readonly Item[],
  slotOf: (item: Item) => unknown,
  sendRequest: (group: readonly [Item, ...Item[]]) => Promise<readonly T[]>,
  maxGroupSize: number = MAX_LOCKS_PER_READ,
): Promise<T[]> {
  const results = new Map<Item, T>();
  const send = async (group: readonly Item[]): Promise<unknown> => {
    try {
      const replies = await sendRequest(group as [Item, ...Item[]]);
      for (const [i, item] of group.entries()) results.set(item, replies[i] as T);
    } catch (error) {
      if (group.length < 2 || !detectCrossSlot(store, error)) throw error;
      return Promise.all(group.map((item) => send([item])));
    }
  };
  const groups = [
    ...groupBy(
      [...items.entries()],
      ([i, item]) => `${slotOf(item)} ${Math.floor(i / maxGroupSize)}`,
    ).values(),
  ];
  await Promise.all(groups.map((group) => send(group.map(([, item]) => item))));
  return items.map((item) => results.get(item) as T);
}

/**
 * Wraps the options for a call that sends multiple requests, so that `onSend` only fires for the first request. The
 * client times a lease from the latest `onSend`. If later requests fired it too, the client would overestimate the time
 * left on the leases from earlier requests.
 */
export function withFirstOnSend(options: RunOptions): RunOptions {
  let hasSent = false;
  return {
    ...options,
    onSend() {
      if (!hasSent) options.onSend?.();
      hasSent = true;
    },
  };
}
