import { guardSignal } from "../abort-signals.ts";
import type { LeaseState } from "./lease-state.ts";

export class LeaseLossSignal {
  readonly #lease: LeaseState;
  /** Created lazily, because most leases never use it. */
  #controller: AbortController | undefined;
  #wasLossObserved = false;

  constructor(lease: LeaseState) {
    this.#lease = lease;
    lease.onStop(() => {
      if (!this.#controller) return;
      // A holder can react to the abort without reading the signal, so the abort itself counts as noticing the loss.
      if (lease.stopReason) this.#wasLossObserved = true;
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
    return this.#wasLossObserved;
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
    if (stopReason) controller.abort(this.#lease.lostError(stopReason));
  }
}
