import type { Emit } from "../events.ts";
import type { RunOptions, Store } from "../store/store.ts";
import type { StoreCommands } from "./lock-commands.ts";
import type { ListedLock } from "./records.ts";

/**
 * A store that implements the commands of locks itself, instead of running their scripts: a quorum, or memory.
 *
 * `store` is this store or a wrapper of it (`{ ...store, run }`). Every command passes through its `run`, so that
 * wrappers can count, delay or repeat requests as with any other store.
 */
export interface CommandStore extends Store {
  lockCommands(store: Store, namespace: string, emit: Emit): StoreCommands;
  /** Returns those of the names that are locks in use, as `listLocks` does. Other copies of the package know this name. */
  surveyNames(
    store: Store,
    namespace: string,
    names: readonly string[],
    options: RunOptions,
  ): Promise<ListedLock[]>;
}

export function isCommandStore(store: Store): store is CommandStore {
  return "lockCommands" in store;
}
