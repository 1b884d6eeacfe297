import { abortWith, onAbort } from "../../core/abort.ts";
import { FINISH_MS } from "../../core/calls/wind-down.ts";
import { type Clock, sleep } from "../../core/clock.ts";
import { isAbortedByClose } from "../../core/lease/lease-state.ts";

/**
 * Passes the option `signal` on to a running function, until it is stopped. That may be the signal of a lease, which
 * `close()` aborts at once. A function whose result is stored still gets its time to finish.
 */
export function followCaller(
  clock: Clock,
  signal: AbortSignal,
): { readonly signal: AbortSignal; stop(): void } {
  const followed = new AbortController();
  const stopped = new AbortController();
  const abort = () => abortWith(followed, signal.reason);
  const stopListening = onAbort(signal, () => {
    if (isAbortedByClose(signal)) sleep(clock, FINISH_MS, stopped.signal).then(abort, () => {});
    else abort();
  });
  return {
    signal: followed.signal,
    stop() {
      stopListening();
      stopped.abort();
    },
  };
}
