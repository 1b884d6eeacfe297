import type { RunOptions } from "../store/store.ts";
import type { AcquireArguments, AcquireMode } from "./acquire-arguments.ts";
import type { AttemptTerms, Claim, Target } from "./acquire-attempt-fields.ts";
import type { SlotOf } from "./cluster-slots.ts";
import type { AcquireReply } from "./decode-replies.ts";
import type { ValueCommands } from "./update-value-commands.ts";

export type { AcquireMode };

/**
 * The commands that every kind of lock needs. Each can safely run multiple times for one call. They reject with the
 * same HoldfastErrors as `Store.run`, or with `kind-mismatch` if the name is in use as another kind of lock.
 */
export interface LeaseCommands {
  /**
   * Returns a lock's slot. Leases in different slots are extended in separate calls. Return a constant if all locks can
   * share a call.
   */
  readonly slotOf: SlotOf;
  /** Acquires a free lock, joins a busy lock's queue, polls, or confirms a reservation. */
  acquire(...acquire: AcquireArguments): Promise<AcquireReply>;
  /**
   * Extends leases and returns each one's remaining milliseconds: 0 if it's no longer held, or -1 if unknown. If this
   * takes multiple requests, call `onSend` only for the first, so no lease is trusted for too long. `minFence` raises a
   * lease's fencing token, so separately acquired locks can share a token. A lease whose token exceeds `maxFence`
   * counts as not held. `fence` is the token that the holder knows. It's an upper bound too, because a duplicate
   * acquire request may have won a later grant, but it allows for a conversion and for a quorum node's higher token.
   */
  extend(
    leases: readonly (Claim & {
      name: string;
      ttlMs: number;
      fence?: number | undefined;
      minFence?: number | undefined;
      maxFence?: number | undefined;
    })[],
    options: RunOptions,
  ): Promise<number[]>;
  /**
   * Releases leases. Returns true if this call, including retries, released them all, or false if any had already
   * ended.
   */
  release(
    leases: readonly { name: string; fence: number }[],
    claim: Claim,
    options: RunOptions,
  ): Promise<boolean>;
  /**
   * Cancels an attempt: releases anything it acquired, removes it from the queue, and blocks its late requests. All
   * targets must be the same kind, and `terms` must match the `acquire` call.
   */
  takeBack(targets: readonly Target[], claim: Claim, terms: AttemptTerms, options: RunOptions): Promise<void>;
}

/** State that an attempt may have left in the store for one lock. The cleanup code calls this an orphan. */
export interface Leftover {
  readonly name: string;
  readonly claim: Claim;
  /** The `acquire` arguments. Set if the attempt may be queued or in flight. If unset, only a lease can remain. */
  readonly asked?: { readonly target: Target; readonly terms: AttemptTerms };
}

export type LeasesToExtend = Parameters<LeaseCommands["extend"]>[0];

export interface StoreLeaseCommands extends LeaseCommands {
  /**
   * @param areVotes - Whether the store is a quorum's node. A cancel request then spares these leases. A vote that
   * isn't extended only because its token exceeds `fence` is reported as minus that token.
   */
  extend(leases: LeasesToExtend, options: RunOptions, areVotes?: boolean): Promise<number[]>;
  readonly cancelAll?: (orphans: readonly Leftover[], options: RunOptions) => Promise<void>;
  /** Whether waiters must confirm every reservation, even one that covers the full TTL. Off by default. */
  readonly confirmsEveryGrant?: boolean;
  /** Whether a lease is a majority of votes. Unset if the commands don't know. See `isQuorumLease`. */
  readonly isQuorum?: boolean;
  /** Commands for `update`, if the store supports values. */
  readonly values?: ValueCommands;
}
