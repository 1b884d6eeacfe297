import type { HoldfastError } from "../errors.ts";
import type { Emit } from "../events.ts";
import { keyPattern, nameOf } from "../names.ts";
import type { Reply, RunOptions, Store } from "../store/store.ts";
import type { LeaseMode } from "../values.ts";
import { latchChannel, storedChannel } from "./channels.ts";
import { isCommandStore } from "./connection.ts";
import { type LeaseCommands, type LeaseCommandsOfStore, leaseCommands } from "./lease-commands.ts";
import {
  type AcquireAllReply,
  type ConvertReply,
  decodeAcquireAll,
  decodeConvert,
  decodeFlag,
  decodeInspect,
  decodeTexts,
  decodeWhole,
  type InspectReply,
  list,
} from "./replies.ts";
import { checkReadable, scriptCaller } from "./script-caller.ts";
import {
  acquireAllScript,
  convertScript,
  forceReleaseScript,
  inspectScript,
  latchScript,
  listKeysScript,
  resizeScript,
} from "./scripts.generated.ts";
import { failedAcrossSlots, perSlot } from "./slots.ts";
import { type AttemptTerms, type Claim, encodeQueueEntry, mutex, type Target } from "./target.ts";

/** A latch, and how to count it down. An empty `attempt` only reads it. */
export interface LatchAsk {
  readonly count: number;
  /** The TTL of the latch; 0 leaves it as it is. */
  readonly keepMs: number;
  /** Identifies this call, so that a repetition counts once. */
  readonly attempt: string;
  /** How much to count down. */
  readonly n: number;
}

/** Where a list continues. */
export interface NameQuery {
  readonly prefix: string;
  /** "0" for the first page. */
  readonly cursor: string;
  /** How many keys of the database to scan. */
  readonly limit: number;
}

export interface NamePage {
  readonly names: readonly string[];
  /** The state of each name, if it came with the page. */
  readonly inspections?: readonly InspectReply[] | undefined;
  /** "0" after the last page. */
  readonly cursor: string;
}

/** All commands of locks: those that every lock needs, and those of the other kinds. */
export interface LockCommands extends LeaseCommands {
  /** Takes several mutexes, all or none. */
  acquireAll(
    names: readonly string[],
    claim: Claim,
    terms: AttemptTerms,
    options: RunOptions,
  ): Promise<AcquireAllReply>;
  convert(
    name: string,
    claim: Claim,
    fence: number,
    mode: LeaseMode,
    weight: number,
    options: RunOptions,
  ): Promise<ConvertReply>;
  /** `attempt` identifies this call. */
  resize(target: Target, attempt: string, options: RunOptions): Promise<void>;
  /** `most`: the limit for listed holders and waiters. */
  inspect(name: string, most: number, options: RunOptions): Promise<InspectReply>;
  /**
   * Inspects many names with few requests; `undefined` for a name that is no lock. Without it, each name is inspected
   * separately.
   */
  inspectAll?(
    names: readonly string[],
    most: number,
    options: RunOptions,
  ): Promise<(InspectReply | undefined)[]>;
  /**
   * Returns whether a lease was broken. `attempt` identifies this call. `holder`, the hash of an attempt or a fencing
   * token, limits it to that lease.
   */
  forceRelease(name: string, attempt: string, options: RunOptions, holder?: string): Promise<boolean>;
  /** Returns the remaining count of the latch. */
  latch(name: string, ask: LatchAsk, options: RunOptions): Promise<number>;
  /** A page of known names. Some may turn out not to be locks when they are inspected. */
  list(query: NameQuery, options: RunOptions): Promise<NamePage>;
}

/** The commands of locks as a store has them. */
export type StoreCommands = LeaseCommandsOfStore & Required<LockCommands>;

export function lockCommands(store: Store, namespace: string, emit: Emit): StoreCommands {
  if (isCommandStore(store)) return store.lockCommands(store, namespace, emit);
  const run = scriptCaller(store, namespace, emit);
  const lease = leaseCommands(store, namespace, emit);
  const inspect: LockCommands["inspect"] = async (name, most, options) =>
    decodeInspect(await run(inspectScript, "inspect", [name], [most], options));
  return {
    ...lease,
    async acquireAll(names, claim, terms, options) {
      const apart = { status: "apart" } as const;
      if (new Set(names.map(lease.slotOf)).size > 1) return apart;
      const args = [encodeQueueEntry(namespace, mutex(""), claim, terms)];
      try {
        return decodeAcquireAll(await run(acquireAllScript, "acquire", names, args, options), names.length);
      } catch (error) {
        if (failedAcrossSlots(store, error)) return apart;
        throw error;
      }
    },
    convert: async (name, { attempt, owner }, fence, mode, weight, options) =>
      decodeConvert(
        await run(convertScript, "extend", [name], [attempt, owner, fence, mode, weight], options),
      ),
    resize: async ({ name, kind, capacity }, attempt, options) => {
      decodeWhole(await run(resizeScript, "extend", [name], [kind, capacity, attempt], options), 1);
    },
    inspect,
    inspectAll: (names, most, options) =>
      perSlot(store, names, lease.slotOf, async (some) => {
        const [first, ...others] = some;
        if (others.length === 0) return [await inspect(first, most, options).catch(noLock)];
        const replies = list(await run(inspectScript, "inspect", some, [most], options));
        return some.map((name, i) => inspected(name, replies[i]));
      }),
    async forceRelease(name, attempt, options, holder) {
      const args = holder === undefined ? [attempt] : [attempt, holder];
      return decodeFlag(await run(forceReleaseScript, "release", [name], args, options));
    },
    async latch(name, { count, keepMs, attempt, n }, options) {
      const args = [count, keepMs, attempt, n, storedChannel(namespace, latchChannel(name))];
      return decodeWhole(await run(latchScript, "latch", [name], args, options), 0, count);
    },
    list: (query, options) => listNames(store, namespace, query, options),
  };
}

/** Decodes a script's reply for one of several names. */
function inspected(name: string, reply: Reply = null): InspectReply | undefined {
  try {
    checkReadable(name, list(reply));
    return decodeInspect(reply);
  } catch (error) {
    return noLock(error);
  }
}

/** The database may have other keys that look like ours. */
export function noLock(error: unknown): undefined {
  if ((error as Partial<HoldfastError> | undefined)?.code !== "kind-mismatch") throw error;
}

/** Lists the names of a namespace that a store has, whether or not they are locks. */
export async function listNames(
  store: Store,
  namespace: string,
  { prefix, cursor, limit }: NameQuery,
  options: RunOptions,
): Promise<NamePage> {
  const [next = "0", ...keys] = await scanKeys(store, cursor, keyPattern(namespace, prefix), limit, options);
  return { names: [...new Set(keys)].map((key) => nameOf(namespace, key)), cursor: next };
}

/** Returns the next cursor and a page of keys: by SCAN if the store can send it, otherwise by a script. */
export async function scanKeys(
  store: Store,
  cursor: string,
  pattern: string,
  count: number,
  options: RunOptions,
): Promise<string[]> {
  return decodeTexts(
    store.scan
      ? await store.scan(cursor, pattern, count, options)
      : await store.run(listKeysScript, [], [cursor, pattern, String(count)], options),
  );
}
