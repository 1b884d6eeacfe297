import { abortWith, completeSignal, onAbort } from "../abort.ts";
import { isHeldLease } from "./held-lease.ts";
import type { Lease } from "./lease.ts";

/**
 * Aborts when the lease is lost, with the reason of `lease.signal`. That one aborts earlier if the client is being closed,
 * so it cannot say whether finished work still counts.
 */
export function trueLoss(lease: Lease): AbortSignal {
  const { signal } = lease;
  if (!isHeldLease(lease)) return signal;
  const state = lease.leaseState;
  const lost = new AbortController();
  const awaitEnd = () => state.onEnd(() => state.loss && abortWith(lost, signal.reason));
  if (signal.aborted) awaitEnd();
  else onAbort(signal, awaitEnd);
  return completeSignal(lost.signal);
}
