import { cancellationKeys } from "../lock-names-and-keys.ts";
import type { RunOptions, Store } from "../store/store.ts";
import { type AttemptTerms, type Claim, encodeQueueEntry, type Target } from "./acquire-attempt-fields.ts";
import { hasOneSlot } from "./cluster-slots.ts";

/**
 * How to acquire a lock:
 * - `try`: only if it's free and has no waiters.
 * - `wait`: join the queue.
 * - `barge-try`, `barge`: like `try` and `wait`, but take free capacity ahead of waiters.
 * - `barge-steal`: also revoke the current leases.
 */
export type AcquireMode = "try" | "wait" | "barge" | "barge-try" | "barge-steal";

/** Arguments for the `acquire` command. It fails instead of queuing behind `maxWaiters` waiters (0 means no limit). */
export type AcquireArguments = [
  target: Target,
  claim: Claim,
  terms: AttemptTerms,
  acquireMode: AcquireMode,
  maxWaiters: number,
  options: RunOptions,
];

export function encodeAcquire(
  store: Store,
  namespace: string,
  ...[target, claim, terms, acquireMode, maxWaiters, options]: AcquireArguments
): {
  readonly keys: readonly string[];
  readonly args: readonly (string | number)[];
  readonly options: RunOptions;
} {
  // The last argument says whether PUBLISH's reply counts all subscribers. In a cluster, the reply only counts the
  // subscribers on one node.
  const queueEntry = encodeQueueEntry(namespace, target, claim, terms, hasOneSlot(store));
  // Calls that wait for the lock also retry through an outage.
  const patienceMs = acquireMode === "wait" || acquireMode === "barge" ? Number.POSITIVE_INFINITY : 0;
  return {
    keys: cancellationKeys(namespace, [target.name], claim.attempt),
    args: [target.kind, target.capacity, queueEntry, acquireMode, maxWaiters],
    options: { patienceMs, ...options },
  };
}
