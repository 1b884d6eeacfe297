import { HoldfastError } from "../errors.ts";
import { LAST_TRY_MS } from "../store/schedule.ts";
import type { WaitContext } from "./context.ts";

type Context = Pick<WaitContext, "clock" | "health">;

/**
 * Decides whether a wait that ran out of time should report an outage instead of a timeout.
 *
 * One unanswered request proves nothing, because the end of the wait can cut it short. The store counts as down once a
 * request is still being retried well after its response was due. A waiter far back in the queue may only poll as its
 * wait ends, so it relies on what the client's other calls have seen.
 */
export class OutageDetector {
  /** The latest error since the last reply. */
  cause: unknown;
  readonly #context: Context;
  /** How long the store can be silent without counting as down. Longer for a slow store. */
  #graceMs = LAST_TRY_MS;
  #repliedAt = 0;
  #sentAt = 0;
  /** When the first try since the last reply was sent. */
  #unansweredAt: number | undefined;
  #isDown = false;

  constructor(context: Context) {
    this.#context = context;
  }

  /** Call before every try, including retries. */
  onSend(): void {
    this.#sentAt = this.#context.clock.now();
    this.#unansweredAt ??= this.#sentAt;
    if (this.#sentAt - this.#unansweredAt > this.#graceMs) this.#isDown = this.#context.health.isDown = true;
  }

  onReply(): void {
    this.#repliedAt = this.#context.clock.now();
    this.#graceMs = LAST_TRY_MS + 2 * (this.#repliedAt - this.#sentAt);
    this.#unansweredAt = this.cause = undefined;
    this.#isDown = this.#context.health.isDown = false;
  }

  /**
   * Returns `undefined` unless the store is down. The error isn't an `OutageError`, which would let a caller fail open
   * even though the lock was busy.
   */
  error(): HoldfastError | undefined {
    const { clock, health } = this.#context;
    // A recent reply outweighs other calls' failures, which may come from another shard.
    const isDown = this.#isDown || (health.isDown && clock.now() - this.#repliedAt > this.#graceMs);
    if (!isDown) return undefined;
    return new HoldfastError(
      "unavailable",
      "the lock store stopped responding during the wait; retry later.",
      {
        cause: this.cause,
      },
    );
  }
}
