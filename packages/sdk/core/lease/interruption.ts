import type { Lease } from "./lease.ts";
import { findLeaseAbortedByClose } from "./lease-state.ts";
import { findOutermostLease } from "./reentrant-lease.ts";

// A callback that stops for its signal often returns as if it had finished, and no runtime shows who is listening to a
// signal. All that we can know is whether anything took it. `runs/attempt/call-user-function.ts` applies the same rule.

/** Returns the lease's signal without taking it on the holder's behalf. */
export function peekSignal(lease: Lease): AbortSignal {
  return findOutermostLease(lease)?.lossSignal.signal ?? lease.signal;
}

/** Whether `close()` has aborted a signal that the holder took. No result counts then, because it may be partial. */
export function isStoppedByClose(lease: Lease): boolean {
  const heldLease = findOutermostLease(lease);
  return Boolean(heldLease?.lossSignal.isTaken && heldLease.leaseState.isGivenUp);
}

/**
 * Call this as soon as a callback returns, because a later abort didn't stop it.
 *
 * @param callerSignal - The `signal` option, which the callback can always see. An earlier abort by `close()` doesn't
 * count, because the callback has until the deadline.
 * @throws A signal's reason, if the callback may have stopped for it.
 */
export function throwIfInterrupted(
  lease: Lease,
  result: unknown,
  callerSignal: AbortSignal | undefined,
): void {
  const mayHaveStopped = result === undefined && findOutermostLease(lease)?.lossSignal.isTaken;
  if (mayHaveStopped || isStoppedByClose(lease)) peekSignal(lease).throwIfAborted();
  if (callerSignal && findLeaseAbortedByClose(callerSignal)?.isPastCloseDeadline) throw callerSignal.reason;
}
