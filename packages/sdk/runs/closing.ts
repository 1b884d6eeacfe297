import type { Background } from "../core/background.ts";
import { Closing } from "../core/calls/closing.ts";
import { endLeases, waitWhile, whenTimeIsUp } from "../core/calls/wind-down.ts";
import type { Clock } from "../core/clock.ts";
import { HoldfastError } from "../core/errors.ts";
import { isHeldLease, LEAVE_MS } from "../core/lease/held-lease.ts";
import type { LeaseKeeper } from "../core/lease/keeper.ts";
import type { Lease } from "../core/lease/lease.ts";
import type { LeaseState } from "../core/lease/lease-state.ts";
import { releaseLater } from "../core/lease/release.ts";
import { perRequest } from "../core/request-scope.ts";

/** What `createOnce` and `createCron` return has this method, besides those of `Once` or `Cron`. */
export interface Closable {
  /**
   * Ends the client, for the end of a process: waiting calls and later ones reject with `invalid-argument`. A running
   * function may finish until the signal `until` aborts, and its result is stored. Then its own signal aborts, and it gets
   * half a second to clean up. What it returns after that abort is not recorded as done: its call rejects with a
   * `LockLostError`, and the next run has `interrupted`. Locks that you have passed stay open. Calling it again has no
   * further effect.
   *
   * @throws HoldfastError `unavailable` when one of the client's own locks could not be released in time, which is less
   * than a second after `until`. Its lease then expires.
   * @example
   * ```ts
   * const until = AbortSignal.timeout(25_000);
   * for (const client of [once, locks]) await client.close({ until }).catch(console.error);
   * ```
   */
  close(options: { readonly until?: AbortSignal | undefined }): Promise<void>;
  /** The same with 4 seconds in place of `until`. */
  close(): Promise<void>;
}

/** The error of a call whose function has not run, since its client is closed. Another process can run it. */
export class ClosedError extends HoldfastError {
  constructor(maker: string) {
    super("invalid-argument", `this client of ${maker} is closed. Create a new one to go on.`);
  }
}

/** What a client of `once` or jobs has open, and how that ends. */
export interface OpenRuns {
  readonly closing: Closing;
  /** Makes `close()` wait for a call, or for work in the background. Returns the function to call at its end. */
  begin(): () => void;
  /** Makes `close()` end the lease of a run. */
  addLease(lease: Lease): void;
}

/** @param ownLocks - The locks, if the client has created them. Of other locks, only the leases of its runs are ended. */
export function createOpenRuns(maker: string, clock: Clock, ownLocks: Closable | undefined): OpenRuns {
  const current = perRequest(() => ({ count: 0, leases: new Set<LeaseState>() }));
  const keepers = new WeakMap<LeaseState, LeaseKeeper>();

  async function windDown(until: AbortSignal | undefined): Promise<void> {
    const open = current();
    const finishBy = whenTimeIsUp(clock, until);
    const release = (lease: LeaseState) => releaseLater(keepers.get(lease) as LeaseKeeper, lease);
    try {
      await (ownLocks?.close({ until }) ?? endLeases(clock, finishBy, open.leases, release));
    } finally {
      // A start that is not withdrawn would look like a crash to the next process.
      await waitWhile(
        clock,
        () => finishBy() + LEAVE_MS,
        () => open.count > 0,
      );
    }
  }

  return {
    closing: new Closing(() => new ClosedError(maker), windDown),
    begin() {
      const open = current();
      open.count++;
      return () => void open.count--;
    },
    addLease(lease) {
      if (ownLocks || !isHeldLease(lease)) return;
      const { leases } = current();
      const { leaseState: state, keeper } = lease;
      keepers.set(state, keeper);
      leases.add(state);
      state.onEnd(() => leases.delete(state));
    },
  };
}

/** Background work that `close()` waits for. */
export function awaitedOnClose(open: OpenRuns, background: Background): Background {
  return (work, options) => background(work.finally(open.begin()), options);
}
