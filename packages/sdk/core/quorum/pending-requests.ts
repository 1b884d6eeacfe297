import { MAX_TIMER_MS, raceTimeout } from "../clock.ts";
import type { Quorum } from "./quorum.ts";

/** In-flight requests to nodes. A decision waits for some of them, and the rest finish in the background. */
export class PendingRequests {
  readonly #quorum: Quorum;
  readonly #signal: AbortSignal | undefined;
  #pendingCount = 0;
  #onReply = () => {};

  constructor(quorum: Quorum, signal: AbortSignal | undefined) {
    this.#quorum = quorum;
    this.#signal = signal;
  }

  get count(): number {
    return this.#pendingCount;
  }

  /** `request` must not reject. */
  add(request: Promise<unknown>): void {
    this.#pendingCount++;
    this.#quorum.background(
      request.then(() => {
        this.#pendingCount--;
        this.#onReply();
      }),
    );
  }

  /** Returns false if no request finishes within `timeoutMs`. Rejects with the abort reason if aborted. */
  async next(timeoutMs: number = MAX_TIMER_MS): Promise<boolean> {
    const nextReply = new Promise<true>((resolve) => {
      this.#onReply = () => resolve(true);
    });
    // With no timeout, this timer shouldn't keep the process alive. The in-flight requests do that.
    const isBackground = timeoutMs >= MAX_TIMER_MS;
    return (await raceTimeout(this.#quorum.clock, timeoutMs, nextReply, this.#signal, isBackground)) ?? false;
  }
}
