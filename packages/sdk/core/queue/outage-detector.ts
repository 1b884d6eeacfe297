import { HoldfastError } from "../errors.ts";
import type { WaitContext } from "./wait-context.ts";

type OutageContext = Pick<WaitContext, "clock" | "health">;

/** How much later than usual a response can be, so that a store that suddenly slows down doesn't count as down. */
const SLOW_REPLY_GRACE_MS = 1500;
/** How long a call relies on another call's finding that the store is down. */
const SHARED_OUTAGE_TTL_MS = 1000;

/** A wait ended during an outage. It isn't an `OutageError`, which would let a caller fail open on a busy lock. */
export class WaitOutageError extends HoldfastError {
  static override readonly kind: string = "WaitOutageError";
}

/**
 * Decides whether a wait that ran out of time should report an outage instead of a timeout.
 *
 * One unanswered request proves nothing, because a reply can be lost, and the end of the wait can cut a request short.
 * The store counts as down if a request is still being retried well after its response was due, and the first retry's
 * response is overdue too. A waiter far back in the queue may only poll as its wait ends, so it relies on the client's
 * other calls.
 */
export class OutageDetector {
  /** The latest error since the last reply. */
  cause: unknown;
  readonly #context: OutageContext;
  /** How long a response should take at most: two round trips. */
  #expectedReplyDelayMs = 0;
  #lastReplyAt = 0;
  /** When each try since the last reply was sent. */
  #pendingSendTimes: number[] = [];

  constructor(context: OutageContext) {
    this.#context = context;
  }

  /** Call before every try, including retries. */
  onSend(): void {
    const now = this.#context.clock.now();
    this.#pendingSendTimes.push(now);
    this.#detectAndShareOutage(now);
  }

  onReply(): void {
    this.#lastReplyAt = this.#context.clock.now();
    this.#expectedReplyDelayMs =
      2 * (this.#lastReplyAt - (this.#pendingSendTimes.at(-1) ?? this.#lastReplyAt));
    this.#pendingSendTimes = [];
    this.cause = this.#context.health.downAt = undefined;
  }

  /** Returns `undefined` unless the store is down. */
  error(): HoldfastError | undefined {
    const { clock, health } = this.#context;
    const now = clock.now();
    // A recent reply outweighs other calls' failures, which may come from another shard.
    const hasNoRecentReply = now - this.#lastReplyAt > SLOW_REPLY_GRACE_MS + this.#expectedReplyDelayMs;
    const isDownForOthers = health.downAt !== undefined && now - health.downAt < SHARED_OUTAGE_TTL_MS;
    if (!this.#detectAndShareOutage(now) && !(hasNoRecentReply && isDownForOthers)) return undefined;
    const message = "the lock store was unavailable when the wait ended; retry later.";
    return new WaitOutageError("unavailable", message, { cause: this.cause });
  }

  #detectAndShareOutage(now: number): boolean {
    const [firstSentAt = now, secondSentAt = now] = this.#pendingSendTimes;
    const lastSentAt = this.#pendingSendTimes.at(-1) ?? now;
    const isStoreDown =
      lastSentAt - firstSentAt > SLOW_REPLY_GRACE_MS + this.#expectedReplyDelayMs &&
      now - secondSentAt > this.#expectedReplyDelayMs;
    if (isStoreDown) this.#context.health.downAt = now;
    return isStoreDown;
  }
}
