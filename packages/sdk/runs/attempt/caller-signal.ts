import { abortWith, onAbort } from "../../core/abort.ts";
import { closedLeaseOf, type LeaseState } from "../../core/lease/lease-state.ts";

/**
 * Forwards the `signal` option to a run until stopped. If it's a lease's signal, `close()` aborts it immediately, but
 * the run still gets time to finish: `close()` keeps that lease and aborts the run at the deadline.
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
