import { abortWith, guardSignal } from "../abort-signals.ts";
import { type Clock, elapsedMs, type Instant, instant } from "../clock.ts";
import type { LeaseState } from "./lease-state.ts";

/**
 * A holder can react to an abort without reading the signal, so `abortWith`'s own read counts as noticing the loss.
 * Where reads can't be tracked (see `guardSignal`), exiting an `await using` block this soon after the abort counts.
 */
const LOSS_NOTICED_WINDOW_MS = 50;

export class LeaseLossSignal {
  readonly #clock: Clock;
  readonly #lease: LeaseState;
  /** Created lazily, because most leases never use it. */
  #controller: AbortController | undefined;
  #abortedAt: Instant | undefined;
  #wasLossObserved = false;

  constructor(clock: Clock, lease: LeaseState) {
    this.#clock = clock;
    this.#lease = lease;
    lease.onStop(() => {
      if (!this.#controller) return;
      this.#abortedAt = instant(clock);
      this.#abortIfLost(this.#controller);
    });
  }

  get signal(): AbortSignal {
    this.#lease.expireIfDue();
    if (!this.#controller) {
      this.#controller = new AbortController();
      this.#abortIfLost(this.#controller);
      guardSignal(this.#controller.signal, () => {
        if (this.#lease.stopReason) this.#wasLossObserved = true;
      });
    }
    return this.#controller.signal;
  }

  get wasNoticed(): boolean {
    if (this.#wasLossObserved) return true;
    return this.#abortedAt !== undefined && elapsedMs(this.#clock, this.#abortedAt) < LOSS_NOTICED_WINDOW_MS;
  }

  /** Call this when the holder reads the lease's state. */
  recordAccess(): void {
    if (this.#lease.loss) this.#wasLossObserved = true;
  }

  /** Call this when the holder receives the lease's outcome. */
  recordOutcome(): void {
    this.#wasLossObserved = true;
  }

  #abortIfLost(controller: AbortController): void {
    const { stopReason } = this.#lease;
    if (stopReason) abortWith(controller, this.#lease.lostError(stopReason));
  }
}
