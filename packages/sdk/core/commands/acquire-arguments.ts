import { cancellationKeys } from "../names.ts";
import type { RunOptions, Store } from "../store/store.ts";
import { hasOneSlot } from "./slots.ts";
import { type AttemptTerms, type Claim, encodeQueueEntry, type Target } from "./target.ts";

/**
 * How to acquire. `try` takes a free name if nobody waits for it, `wait` joins the queue. `barge` and `barge-try` do the
 * same, but take free capacity ahead of the queue. `barge-steal` also ends the current leases.
 */
export type AcquireMode = "try" | "wait" | "barge" | "barge-try" | "barge-steal";

/** The arguments of the command `acquire`. It fails instead of queueing behind `maxWaiters` waiters; 0 for no limit. */
export type AcquireArguments = [
  target: Target,
  claim: Claim,
  terms: AttemptTerms,
  acquireMode: AcquireMode,
  maxWaiters: number,
  options: RunOptions,
];

/** The last keys and the arguments of `acquire.lua`, and the options to run it with. */
export function encodeAcquire(
  store: Store,
  namespace: string,
  ...[target, claim, terms, acquireMode, maxWaiters, options]: AcquireArguments
): {
  readonly keys: readonly string[];
  readonly args: readonly (string | number)[];
  readonly options: RunOptions;
} {
  // In a cluster, PUBLISH counts only the subscribers of one node.
  const entry = encodeQueueEntry(namespace, target, claim, terms, hasOneSlot(store));
  // A call that waits for the lock also waits for the end of an outage.
  const patienceMs = acquireMode === "wait" || acquireMode === "barge" ? Number.POSITIVE_INFINITY : 0;
  return {
    keys: cancellationKeys(namespace, [target.name], claim.attempt),
    args: [target.kind, target.capacity, entry, acquireMode, maxWaiters],
    options: { patienceMs, ...options },
  };
}
