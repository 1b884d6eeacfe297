import type { Emit } from "../events.ts";
import type { RunOptions, Store } from "../store/store.ts";
import type { StoreCommands } from "./lock-commands.ts";
import type { ListedLock } from "./read-lock-records.ts";

/**
 * A store that implements lock commands directly instead of running scripts: the quorum and memory stores.
 *
 * `store` is this store or a wrapper around it (`{ ...store, run }`). Every command goes through `store.run`, so
 * wrappers can count, delay, or duplicate requests as with any other store.
 */
export interface CommandStore extends Store {
  lockCommands(store: Store, namespace: string, emit: Emit): StoreCommands;
  /**
   * Returns the named locks that are in use, like `listLocks`. Other copies of the package depend on this method name.
   */
  surveyNames(
    store: Store,
    namespace: string,
    names: readonly string[],
    options: RunOptions,
  ): Promise<ListedLock[]>;
}

export function isCommandStore(store: Store): store is CommandStore {
  return ("lockCommands" satisfies keyof CommandStore) in store;
}
