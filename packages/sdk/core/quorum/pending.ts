import { atMost, MAX_TIMER_MS } from "../clock.ts";
import type { Quorum } from "./quorum.ts";

/** Requests to nodes that are on their way. A decision waits for some of them, and the others finish in the background. */
export class Pending {
  readonly #quorum: Quorum;
  readonly #signal: AbortSignal | undefined;
  #count = 0;
  #onAnswer = () => {};

  constructor(quorum: Quorum, signal: AbortSignal | undefined) {
    this.#quorum = quorum;
    this.#signal = signal;
  }

  get count(): number {
    return this.#count;
  }

  /** `request` must not reject. */
  add(request: Promise<unknown>): void {
    this.#count++;
    this.#quorum.background(
      request.then(() => {
        this.#count--;
        this.#onAnswer();
      }),
    );
  }

  /** Waits until the next request has ended. Returns false if none has after `ms`. Rejects with the reason of an abort. */
  async next(ms: number = MAX_TIMER_MS): Promise<boolean> {
    const answer = new Promise<true>((resolve) => {
      this.#onAnswer = () => resolve(true);
    });
    // Without a limit, the requests themselves keep a process alive if they must.
    const isBackground = ms >= MAX_TIMER_MS;
    return (await atMost(this.#quorum.clock, ms, answer, this.#signal, isBackground)) ?? false;
  }
}
