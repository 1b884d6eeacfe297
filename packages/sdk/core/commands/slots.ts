import { buildKeys } from "../names.ts";
import type { RunOptions, Store } from "../store/store.ts";

/** The slot of a name. One script can use several names of the same slot. */
export type SlotOf = (name: string) => number | string;

/**
 * Stores that have refused a script for several names. A single address may hide a cluster (Azure Managed Redis,
 * Redis Cloud), which only such a refusal reveals. Two names rarely share one of 16,384 slots, so each name then gets
 * its own request.
 */
const divided = new WeakSet<Store>();

export function createSlotLookup(store: Store, namespace: string): SlotOf {
  return (name) => store.slotOf?.(buildKeys(namespace, name)[0] as string) ?? (divided.has(store) ? name : 0);
}

/** Whether one script can use any names together, as far as is known. */
export function hasOneSlot(store: Store): boolean {
  return !store.slotOf && !divided.has(store);
}

/**
 * Whether a script failed because its names are in several slots. The store's later scripts then get one name each.
 */
export function failedAcrossSlots(store: Store, error: unknown): boolean {
  // By its text, since the store may come from another copy of this package.
  const refused = String((error as Error | undefined)?.message).includes("(CROSSSLOT)");
  if (refused) divided.add(store);
  return refused;
}

/** Groups items by what `keyOf` returns. */
export function groupBy<T>(items: readonly T[], keyOf: (item: T) => unknown): [T, ...T[]][] {
  const groups = new Map<unknown, [T, ...T[]]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return [...groups.values()];
}

/**
 * The most names in one script, which must finish within Upstash's time limit of about 250 ms. Each name that is changed
 * may need a handover, which takes about twice as long as reading it.
 */
export const MAX_CHANGED_NAMES = 50;
const MAX_READ_NAMES = 100;

/**
 * Sends a request for each slot and up to `maxRows` rows, or for each row if the store turns out to be divided. Returns the
 * answers in the order of `rows`.
 */
export async function perSlot<Row, T>(
  store: Store,
  rows: readonly Row[],
  slotOf: (row: Row) => unknown,
  request: (group: readonly [Row, ...Row[]]) => Promise<readonly T[]>,
  maxRows: number = MAX_READ_NAMES,
): Promise<T[]> {
  const answers = new Map<Row, T>();
  const send = async (group: readonly Row[]): Promise<unknown> => {
    try {
      const replies = await request(group as [Row, ...Row[]]);
      for (const [i, row] of group.entries()) answers.set(row, replies[i] as T);
    } catch (error) {
      if (group.length < 2 || !failedAcrossSlots(store, error)) throw error;
      return Promise.all(group.map((row) => send([row])));
    }
  };
  const groups = groupBy([...rows.entries()], ([i, row]) => `${slotOf(row)} ${Math.floor(i / maxRows)}`);
  await Promise.all(groups.map((group) => send(group.map(([, row]) => row))));
  return rows.map((row) => answers.get(row) as T);
}

/**
 * Options for the requests of one call, if there are several: `onSend` is called for the first one only, so that no
 * lease is relied on for too long.
 */
export function forSeveral(options: RunOptions): RunOptions {
  let sent = false;
  return {
    ...options,
    onSend() {
      if (!sent) options.onSend?.();
      sent = true;
    },
  };
}
