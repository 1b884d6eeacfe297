import { onAbort } from "../abort-signals.ts";
import { isHeldLease } from "./held-lease.ts";
import type { Lease } from "./lease.ts";

/**
 * Returns a signal that aborts with `lease.signal`'s reason when the lease is actually lost. `lease.signal` aborts
 * early when the client is closing, so it can't tell you whether completed work is still valid.
 */
export function actualLossSignal(lease: Lease): AbortSignal {
  const { signal } = lease;
  if (!isHeldLease(lease)) return signal;
  const leaseState = lease.leaseState;
  const lossController = new AbortController();
  const abortOnLoss = () => leaseState.onEnd(() => leaseState.loss && lossController.abort(signal.reason));
  if (signal.aborted) abortOnLoss();
  else onAbort(signal, abortOnLoss);
  return lossController.signal;
}
