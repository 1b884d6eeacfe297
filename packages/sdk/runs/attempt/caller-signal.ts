import { abortWith, onAbort } from "../../core/abort.ts";
import { closedLeaseOf, type LeaseState } from "../../core/lease/lease-state.ts";

/**
 * Passes the option `signal` on to a run, until it is stopped. That may be the signal of a lease, which `close()` aborts
 * at once. The run still gets its time to finish: `close()` keeps that lease for it, and aborts it when the time is up.
 */
export function followCaller(signal: AbortSignal): { readonly signal: AbortSignal; stop(): void } {
  const followed = new AbortController();
  const abort = () => abortWith(followed, signal.reason);
  let kept: LeaseState | undefined;
  const stopListening = onAbort(signal, () => {
    kept = closedLeaseOf(signal);
    if (kept && !kept.hasEnded) kept.followers.add(abort);
    else abort();
  });
  return {
    signal: followed.signal,
    stop() {
      stopListening();
      kept?.followers.delete(abort);
    },
  };
}
