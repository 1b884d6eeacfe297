import type { RunOptions, Store } from "../../core/index.ts";
import type { LockHolder } from "../overdue-runs.ts";
import type { StoreBeginRequest } from "./cron-store.ts";
import type { CombinedCommands } from "./piggyback-task-commands.ts";
import type { BeginAsk, BeginReply, FinishAsk } from "./task-commands.ts";

/** One delivery. `id` stays the same across request retries. */
export type JobDeliveryIdentity = Pick<BeginAsk, "task" | "id" | "keepForMs" | "lockAtMostForMs">;

/** A delivery's first request. `ends` applies only if it acquires the lock or its occurrence's attempt holds it. */
export interface DeliveryStartRequest extends Omit<StoreBeginRequest, "fence" | "round" | "held"> {
  /**
   * Whether the call would queue for the lock. If so, `lockAtLeastForMs` is enforced when the call arrives, as well as
   * when it starts.
   */
  readonly wouldQueue: boolean;
}

export type DeliveryStartReply = BeginReply & {
  /** An attempt started, but its job may be missing from the job list. */
  readonly isUnlisted?: true;
  /** The lease of the occurrence's running attempt. If set, the call ends here, and its skip has been recorded. */
  readonly holder?: LockHolder;
};

export interface CombinedJobCommands
  extends CombinedCommands<JobDeliveryIdentity, DeliveryStartRequest, DeliveryStartReply, FinishAsk> {
  /** Call after an `isUnlisted` reply. The job list is in another cluster slot, so it needs a separate request. */
  listJob?(request: BeginAsk, options: RunOptions): Promise<void>;
}

export interface CombinedJobStore extends Store {
  carriedJobCommands(store: Store, namespace: string): CombinedJobCommands;
}
