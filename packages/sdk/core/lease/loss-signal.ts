import { abortWith, guardSignal } from "../abort.ts";
import { type Clock, elapsedMs, type Instant, instant } from "../clock.ts";
import type { LeaseState } from "./lease-state.ts";

/**
 * A block that ends so soon after the abort has noticed it. Some functions, such as the `fetch` of browsers, do not read
 * the signal's properties.
 */
const REACTION_MS = 50;

/** The signal of a lease, and whether its holder has noticed a loss. */
export class LossSignal {
  readonly #clock: Clock;
  readonly #lease: LeaseState;
  /** Created on first use: most leases are released without it. */
  #controller: AbortController | undefined;
  #abortedAt: Instant | undefined;
  #wasSeen = false;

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
        if (this.#lease.stopReason) this.#wasSeen = true;
      });
    }
    return this.#controller.signal;
  }

  get wasNoticed(): boolean {
    if (this.#wasSeen) return true;
    return this.#abortedAt !== undefined && elapsedMs(this.#clock, this.#abortedAt) < REACTION_MS;
  }

  /** Call this when the holder reads the state of the lease. */
  noteAccess(): void {
    if (this.#lease.loss) this.#wasSeen = true;
  }

  /** Call this when the holder has been given the outcome of the lease. */
  noteOutcome(): void {
    this.#wasSeen = true;
  }

  #abortIfLost(controller: AbortController): void {
    const { stopReason } = this.#lease;
    if (stopReason) abortWith(controller, this.#lease.lostError(stopReason));
  }
}
