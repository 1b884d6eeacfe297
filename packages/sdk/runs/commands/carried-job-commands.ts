import type { RunOptions, Store } from "../../core/index.ts";
import type { CarriedCommands } from "./carried-commands.ts";
import type { StoreBeginAsk } from "./cron-store.ts";
import type { BeginAsk, BeginReply, FinishAsk } from "./task-commands.ts";

// What a job sends with the grant and the release of its lock.

/** One delivery. `id` is the same in all repetitions of its request. */
export type JobCall = Pick<BeginAsk, "task" | "id" | "keepForMs" | "lockAtMostForMs">;

/** The first request of a delivery. `ends` applies only if it gets the lock. */
export interface ArrivalAsk extends Omit<StoreBeginAsk, "fence" | "round" | "held"> {
  /** Whether the call would queue for the lock. `lockAtLeastForMs` then applies to its arrival, too. */
  readonly wouldQueue: boolean;
}

/** `isUnlisted`: an attempt has started whose job may be missing from the job list. */
export type ArrivalReply = BeginReply & { readonly isUnlisted?: true };

export interface CarriedJobCommands extends CarriedCommands<JobCall, ArrivalAsk, ArrivalReply, FinishAsk> {
  /** Call it after a reply with `isUnlisted`. The job list is in another cluster slot, so it needs its own request. */
  listJob?(ask: BeginAsk, options: RunOptions): Promise<void>;
}

/** A store that implements these commands itself. */
export interface CarriedJobStore extends Store {
  carriedJobCommands(store: Store, namespace: string): CarriedJobCommands;
}
