import { abortWith, onAbort } from "../../core/abort.ts";
import { closedLeaseOf, type LeaseState } from "../../core/lease/lease-state.ts";

/**
 * Forwards the `signal` option to a run until stopped. `close()` aborts a lease's signal immediately, so that abort is
 * only forwarded at the close deadline. The lease is kept until then so the run can finish.
 */
export function forwardCallerSignal(signal: AbortSignal): { readonly signal: AbortSignal; stop(): void } {
  const controller = new AbortController();
  const abort = () => abortWith(controller, signal.reason);
  let closingLease: LeaseState | undefined;
  const stopListening = onAbort(signal, () => {
    closingLease = closedLeaseOf(signal);
    if (closingLease && !closingLease.hasEnded) closingLease.followers.add(abort);
    else abort();
  });
  return {
    signal: controller.signal,
    stop() {
      stopListening();
      closingLease?.followers.delete(abort);
    },
  };
}
