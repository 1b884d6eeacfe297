import type { RunOptions } from "../store/store.ts";
import type { AcquireArguments, AcquireMode } from "./acquire-arguments.ts";
import type { AcquireReply } from "./replies.ts";
import type { SlotOf } from "./slots.ts";
import type { AttemptTerms, Claim, Target } from "./target.ts";
import type { ValueCommands } from "./value-commands.ts";

export type { AcquireMode };

/**
 * The commands that every kind of lock needs. Each can be executed any number of times for one call. They reject with a
 * HoldfastError like `Store.run`, or with `kind-mismatch` if the name is in use as another kind of lock.
 */
export interface LeaseCommands {
  /**
   * Returns the slot of a name. Leases in different slots are extended in separate calls. Return the same slot for all
   * names if any of them can share a call.
   */
  readonly slotOf: SlotOf;
  /** Takes a free lock, joins the queue of a busy one, polls, or confirms a reservation. */
  acquire(...acquire: AcquireArguments): Promise<AcquireReply>;
  /**
   * Returns the remaining milliseconds of each lease; 0 if it is no longer held, -1 if that is unknown. If this takes
   * several requests, `onSend` is called for the first one only, so that no lease is relied on for too long.
   * `minFence` raises the fencing token of a lease, so that names that were taken one by one get a common one.
   */
  extend(
    leases: readonly (Claim & { name: string; ttlMs: number; minFence?: number | undefined })[],
    options: RunOptions,
  ): Promise<number[]>;
  /** Returns whether this call, or an earlier try of it, released all leases. False if one had ended before. */
  release(
    leases: readonly { name: string; fence: number }[],
    claim: Claim,
    options: RunOptions,
  ): Promise<boolean>;
  /**
   * Cancels an attempt: releases what it was granted, removes it from the queue, and blocks requests that arrive late.
   * The targets are of one kind; `terms` is the one from `acquire`.
   */
  takeBack(targets: readonly Target[], claim: Claim, terms: AttemptTerms, options: RunOptions): Promise<void>;
}

/** What an attempt may still have at the store for one name. */
export interface Leftover {
  readonly name: string;
  readonly claim: Claim;
  /** The arguments of its `acquire`, if it may be in the queue or on its way. Otherwise it can only have a lease. */
  readonly asked?: { readonly target: Target; readonly terms: AttemptTerms };
}

export interface LeaseCommandsOfStore extends LeaseCommands {
  /** Cancels many attempts in one request. */
  readonly cancelAll?: (leftovers: readonly Leftover[], options: RunOptions) => Promise<void>;
  /** Whether a waiter must confirm every reservation, even one that lasts for its whole TTL. By default it need not. */
  readonly confirmsEveryGrant?: boolean;
  /** The commands of `update`, if the store keeps values. */
  readonly values?: ValueCommands;
}
