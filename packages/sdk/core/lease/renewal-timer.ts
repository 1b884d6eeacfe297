import { type Clock, instant, msUntil } from "../clock.ts";
import { captureAsyncContext, type RunInAsyncContext } from "../request-scope.ts";
import type { LeaseState } from "./lease-state.ts";
import { LeaseTimer } from "./lease-timer.ts";

/** Renew when this fraction of the lease remains, leaving that much time to survive an outage. */
export const RENEW_AT_REMAINING_FRACTION = 2 / 3;

interface RenewalListener {
  onRenewalDue(): void;
  onMaxHold(): void;
}

/** Decides when to renew a lease. `LeaseRenewer` sends the requests. */
export class Renewal {
  readonly lease: LeaseState;
  /** The context of the call that acquired the lease. */
  readonly inContext: RunInAsyncContext = captureAsyncContext();
  readonly #clock: Clock;
  readonly #maxHoldLimit: NonNullable<LeaseState["maxHold"]>;
  readonly #timer: LeaseTimer;
  #isRenewalRequested = false;

  constructor(clock: Clock, lease: LeaseState, maxHoldMs: number, listener: RenewalListener) {
    this.lease = lease;
    this.#clock = clock;
    this.#maxHoldLimit = { deadline: { from: instant(clock), ms: maxHoldMs }, isReached: false };
    lease.maxHold = this.#maxHoldLimit;
    this.#timer = new LeaseTimer(clock, {
      dueInMs: () => Math.min(this.#msUntilMaxHold(), this.dueInMs()),
      onTimer: () => {
        if (lease.hasEnded) return;
        if (this.#msUntilMaxHold() <= 0) listener.onMaxHold();
        else if (this.dueInMs() <= 0) listener.onRenewalDue();
      },
    });
    this.#timer.set();
  }

  /** How long the lease had left as of the latest response, capped at its `ttlMs`. */
  get leaseDurationMs(): number {
    return Math.min(this.lease.deadline.ms, this.lease.terms.ttlMs);
  }

  dueInMs(): number {
    if (this.#isRenewalRequested || this.#maxHoldLimit.isReached || this.lease.isRenewalPaused)
      return Number.POSITIVE_INFINITY;
    // Renew an adopted lease immediately, because it may be about to expire.
    if (!this.lease.isConfirmed) return 0;
    return this.lease.leftMs() - this.leaseDurationMs * RENEW_AT_REMAINING_FRACTION;
  }

  /** Call after passing the renewal to the scheduler, which retries until the store responds. */
  markRequested(): void {
    this.#isRenewalRequested = true;
  }

  renewed(ttlMs: number): void {
    this.#isRenewalRequested = false;
    if (ttlMs < this.lease.terms.ttlMs) this.#maxHoldLimit.isReached = true;
    this.#timer.set();
  }

  reschedule(): void {
    this.#timer.set();
  }

  stop(): void {
    this.#timer.clear();
  }

  #msUntilMaxHold(): number {
    return msUntil(this.#clock, this.#maxHoldLimit.deadline);
  }
}
