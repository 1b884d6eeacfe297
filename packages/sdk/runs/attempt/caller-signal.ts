import { abortWith, onAbort } from "../../core/abort.ts";
import { closedLeaseOf, type LeaseState } from "../../core/lease/lease-state.ts";

/**
 * Forwards the `signal` option to a run until stopped. `close()` aborts a lease's signal immediately, so that abort is
 * only forwarded at the close deadline. The lease is kept until then so the run can finish.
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
