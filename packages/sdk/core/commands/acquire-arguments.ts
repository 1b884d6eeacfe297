import { cancellationKeys } from "../names.ts";
import type { RunOptions, Store } from "../store/store.ts";
import { hasOneSlot } from "./slots.ts";
import { type AttemptTerms, type Claim, encodeQueueEntry, type Target } from "./target.ts";

/**
 * How to acquire a lock. `try` acquires it only if it's free and has no waiters, and `wait` joins the queue.
 * `barge-try` and `barge` do the same but jump the queue to take free capacity. `barge-steal` also revokes the current
 * leases.
 */
export type AcquireMode = "try" | "wait" | "barge" | "barge-try" | "barge-steal";

/**
 * Arguments for the `acquire` command, which fails instead of queuing behind `maxWaiters` waiters (0 means unlimited).
 */
export type AcquireArguments = [
  target: Target,
  claim: Claim,
  terms: AttemptTerms,
  acquireMode: AcquireMode,
  maxWaiters: number,
  options: RunOptions,
];

/** Builds the trailing keys, arguments, and run options for `acquire.lua`. */
export function encodeAcquire(
  store: Store,
  namespace: string,
  ...[target, claim, terms, acquireMode, maxWaiters, options]: AcquireArguments
): {
  readonly keys: readonly string[];
  readonly args: readonly (string | number)[];
  readonly options: RunOptions;
} {
  // The last argument says whether PUBLISH counts all subscribers. In a cluster, it only counts one node's.
  const entry = encodeQueueEntry(namespace, target, claim, terms, hasOneSlot(store));
  // Calls that wait for the lock also retry through an outage.
  const patienceMs = acquireMode === "wait" || acquireMode === "barge" ? Number.POSITIVE_INFINITY : 0;
  return {
    keys: cancellationKeys(namespace, [target.name], claim.attempt),
    args: [target.kind, target.capacity, entry, acquireMode, maxWaiters],
    options: { patienceMs, ...options },
  };
}
