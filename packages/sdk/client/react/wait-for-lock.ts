import { combineSignals } from "../../core/abort-signals.ts";
import { type Clock, instant, msUntil, sleep } from "../../core/clock.ts";
import { HoldfastError, hasCode } from "../../core/errors.ts";
import type { AcquireOptions, Lease, Locks } from "../../core/index.ts";
import { clientInternals } from "../client-internals.ts";
import type { QueuePosition } from "../open-attempt-tracker.ts";

const MIN_RETRY_DELAY_MS = 250;
const MAX_RETRY_DELAY_MS = 10_000;

export interface WaitListener {
  /** Called with `undefined` when the queue entry is gone. */
  onPlace(position: QueuePosition | undefined): void;
  onOffline(error: HoldfastError): void;
}

/** Like `acquire`, but rejoins the queue after an outage or page restore, until `waitMs` elapses. */
export async function waitForLock(
  locks: Locks,
  clock: Clock,
  name: string,
  options: AcquireOptions & { readonly signal: AbortSignal },
  { onPlace, onOffline }: WaitListener,
): Promise<Lease> {
  const { waitMs = Number.POSITIVE_INFINITY, signal } = options;
  const deadline = { from: instant(clock), ms: waitMs };
  // The error to report while offline. It starts out generic and is replaced when an attempt fails, because that error
  // is more specific (a disallowed origin, for example).
  let offlineError = new HoldfastError("unavailable", "the lock service is unresponsive.");
  const onNoResponse = () => onOffline(offlineError);
  for (let failureCount = 0; ; failureCount++) {
    // Avoid `randomUUID`, which only exists in secure contexts.
    const attemptId = clock.randomBytes(20).join("-");
    const unwatch = clientInternals.get(locks)?.watchAttempt(attemptId, { onPlace, onNoResponse });
    const retryDelayMs = Math.min(MIN_RETRY_DELAY_MS * 2 ** failureCount, MAX_RETRY_DELAY_MS);
    try {
      const remainingWaitMs = failureCount === 0 ? waitMs : msUntil(clock, deadline);
      return await locks.acquire(name, { ...options, waitMs: remainingWaitMs, attemptId });
    } catch (error) {
      signal.throwIfAborted();
      if (hasCode(error, "unavailable") && msUntil(clock, deadline) > retryDelayMs) {
        offlineError = error;
        onOffline(offlineError);
      } else if (hasCode(error, "attempt-ended")) onPlace(undefined);
      else throw error;
    } finally {
      unwatch?.();
    }
    await pauseUntilOnline(clock, retryDelayMs, signal);
  }
}

async function pauseUntilOnline(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  const onlineController = new AbortController();
  const onOnline = () => onlineController.abort();
  const combinedAbort = combineSignals(signal, onlineController.signal);
  globalThis.addEventListener?.("online", onOnline);
  await sleep(clock, ms, combinedAbort.signal).catch(() => {});
  globalThis.removeEventListener?.("online", onOnline);
  combinedAbort.stop();
  signal.throwIfAborted();
}
