import type { RunInBackground } from "../core/background-work.ts";
import { CloseController } from "../core/calls/close-controller.ts";
import { closeDeadline, endLeases, waitWhile } from "../core/calls/shutdown.ts";
import type { Clock } from "../core/clock.ts";
import { HoldfastError } from "../core/errors.ts";
import { isHeldLease, MAX_RELEASE_WAIT_MS } from "../core/lease/held-lease.ts";
import type { Lease } from "../core/lease/lease.ts";
import type { LeaseState } from "../core/lease/lease-state.ts";
import type { LeaseManager } from "../core/lease/manager.ts";
import { releaseInBackground } from "../core/lease/release.ts";
import { perRequest } from "../core/request-scope.ts";

/** Adds `close` to the clients returned by `createOnce` and `createCron`. */
export interface Closable {
  /**
   * Gracefully shuts down the client before the process exits. Waiting and subsequent calls reject with
   * `invalid-argument`. A running function has until the `until` signal aborts to finish and have its result stored.
   * After that, its own signal aborts, and it gets half a second to clean up. If the function has taken its
   * signal or lease, a value returned after that abort isn't recorded as a success: the call rejects with
   * `LockLostError`, and the next run has `interrupted` set. A `locks` client you passed in stays open. Calling `close`
   * again has no further effect.
   *
   * @throws HoldfastError `unavailable` if one of the client's own locks couldn't be released in time (less than a
   * second after `until`). Its lease then expires.
   * @example
   * ```ts
   * const until = AbortSignal.timeout(25_000);
   * for (const client of [once, locks]) await client.close({ until }).catch(console.error);
   * ```
   */
  close(options: { readonly until?: AbortSignal | undefined }): Promise<void>;
  /** Closes the client with a 4-second deadline instead of `until`. */
  close(): Promise<void>;
}

/** Thrown when a function didn't run because its client is closed. Another process can run it. */
export class ClosedError extends HoldfastError {
  constructor(apiName: string) {
    super("invalid-argument", `this ${apiName} client is closed. Create a new one.`);
  }
}

/** Tracks a `once` or cron client's in-flight work for shutdown. */
export interface InFlightRuns {
  readonly closing: CloseController;
  /** Makes `close()` wait for a call or background task. Returns a function to call when it finishes. */
  begin(): () => void;
  /** Makes `close()` end a run's lease. */
  addLease(lease: Lease): void;
}

/**
 * @param ownedLocksClient - The locks client, if this client created it. `close()` then closes that client too. If this
 * is `undefined`, `close()` ends only the leases of this client's runs.
 */
export function createInFlightRuns(
  apiName: string,
  clock: Clock,
  ownedLocksClient: Closable | undefined,
): InFlightRuns {
  const getInFlightState = perRequest(() => ({ count: 0, leases: new Set<LeaseState>() }));
  const leaseManagers = new WeakMap<LeaseState, LeaseManager>();

  async function shutDown(until: AbortSignal | undefined): Promise<void> {
    const inFlightState = getInFlightState();
    const getDeadline = closeDeadline(clock, until);
    const releaseLease = (lease: LeaseState) =>
      releaseInBackground(leaseManagers.get(lease) as LeaseManager, lease);
    try {
      await (ownedLocksClient?.close({ until }) ??
        endLeases(clock, getDeadline, inFlightState.leases, releaseLease));
    } finally {
      // Wait for requests that withdraw attempts whose functions never ran. Otherwise, the next process would mistake
      // those attempts for crashes.
      await waitWhile(
        clock,
        () => getDeadline() + MAX_RELEASE_WAIT_MS,
        () => inFlightState.count > 0,
      );
    }
  }

  return {
    closing: new CloseController(() => new ClosedError(apiName), shutDown),
    begin() {
      const inFlightState = getInFlightState();
      inFlightState.count++;
      return () => void inFlightState.count--;
    },
    addLease(lease) {
      if (ownedLocksClient || !isHeldLease(lease)) return;
      const { leases } = getInFlightState();
      const { leaseState: state, keeper: manager } = lease;
      leaseManagers.set(state, manager);
      leases.add(state);
      state.onEnd(() => leases.delete(state));
    },
  };
}

export function trackBackgroundWork(
  inFlightRuns: InFlightRuns,
  runInBackground: RunInBackground,
): RunInBackground {
  return (promise, options) => runInBackground(promise.finally(inFlightRuns.begin()), options);
}
