import type { RunOptions, Store } from "../../core/index.ts";
import type { BeginAsk, BeginReply, CronCommands, Reopened, Task } from "./task-commands.ts";
import type { InspectsLocks } from "./task-reader.ts";

/** A store that implements the commands of jobs and `once` itself, as a `CommandStore` does for locks. */
export interface CronStore extends Store {
  cronCommands(store: Store, namespace: string, locks: InspectsLocks | undefined): CronStoreCommands;
}

export interface StoreBeginAsk extends BeginAsk {
  /**
   * How long a job is listed after this run, at least. The caller reads that from the schedule, so that a Worker which
   * only takes locks needs no parser of schedules. A key of `once` has none.
   */
  readonly listedMs?: number;
}

/** Such a store has every command. */
export interface CronStoreCommands extends Required<Omit<CronCommands, "reopen">> {
  begin(ask: StoreBeginAsk, options: RunOptions): Promise<BeginReply>;
  reopen(ask: Task & { readonly force: boolean }, options: RunOptions): Promise<Reopened>;
}

export function isCronStore(store: Store): store is CronStore {
  return "cronCommands" in store;
}
