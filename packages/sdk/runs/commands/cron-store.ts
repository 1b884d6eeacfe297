import type { RunOptions, Store } from "../../core/index.ts";
import type { CronCommands, Reopened, Task } from "./task-commands.ts";
import type { InspectsLocks } from "./task-reader.ts";

/** A store that implements the commands of jobs and `once` itself, as a `CommandStore` does for locks. */
export interface CronStore extends Store {
  cronCommands(store: Store, namespace: string, locks: InspectsLocks | undefined): CronStoreCommands;
}

/** Such a store has every command. */
export interface CronStoreCommands extends Required<Omit<CronCommands, "reopen">> {
  reopen(ask: Task & { readonly force: boolean }, options: RunOptions): Promise<Reopened>;
}

export function isCronStore(store: Store): store is CronStore {
  return "cronCommands" in store;
}
