import { onAbort } from "../abort-signals.ts";
import { peekSignal } from "./interruption.ts";
import type { Lease } from "./lease.ts";
import type { LeaseState } from "./lease-state.ts";
import { findOutermostLease } from "./reentrant-lease.ts";

/** One per lease, because a long-lived lease would otherwise gain a listener with every nested call. */
const lossSignals = /* @__PURE__ */ new WeakMap<LeaseState, AbortSignal>();

/**
 * Returns a signal that aborts with `lease.signal`'s reason when the lease is actually lost. `lease.signal` aborts
 * early when the client is closing, so it can't tell you whether completed work is still valid.
 */
export function actualLossSignal(lease: Lease): AbortSignal {
  const signal = peekSignal(lease);
  const leaseState = findOutermostLease(lease)?.leaseState;
  if (!leaseState) return signal;
  const lossSignal = lossSignals.get(leaseState) ?? createLossSignal(leaseState, signal);
  lossSignals.set(leaseState, lossSignal);
  return lossSignal;
}

function createLossSignal(leaseState: LeaseState, signal: AbortSignal): AbortSignal {
  const lossController = new AbortController();
  const abortOnLoss = () => leaseState.onEnd(() => leaseState.loss && lossController.abort(signal.reason));
  if (signal.aborted) abortOnLoss();
  else onAbort(signal, abortOnLoss);
  return lossController.signal;
}
