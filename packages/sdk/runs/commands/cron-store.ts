import type { RunOptions, Store } from "../../core/index.ts";
import type { BeginAsk, BeginReply, CronCommands, Reopened, Task } from "./task-commands.ts";
import type { InspectsLocks } from "./task-reader.ts";

/** A store that implements the job and `once` commands itself, as `CommandStore` does for locks. */
export interface CronStore extends Store {
  cronCommands(store: Store, namespace: string, locks: InspectsLocks | undefined): CronStoreCommands;
}

export interface StoreBeginRequest extends BeginAsk {
  /**
   * Minimum time a job stays listed after this run. The caller derives it from the schedule, so a Worker that only
   * handles locks doesn't need the schedule parser. Not set for `once` keys.
   */
  readonly listedMs?: number;
}

export interface CronStoreCommands extends Required<Omit<CronCommands, "reopen">> {
  begin(request: StoreBeginRequest, options: RunOptions): Promise<BeginReply>;
  reopen(
    request: Task & { readonly force: boolean; readonly id?: string },
    options: RunOptions,
  ): Promise<Reopened>;
}

export function isCronStore(store: Store): store is CronStore {
  return ("cronCommands" satisfies keyof CronStore) in store;
}
