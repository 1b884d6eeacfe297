import { backgroundTimer, systemClock } from "../clock.ts";
import type { ChunkQueue } from "./chunk-queue.ts";

// Reading ahead of a body's reader lets the source finish, which releases its lock. All bodies in the process share one
// memory budget for this, because a Worker has 128 MB for all of its requests. A body that doesn't fit waits, so it
// may keep its lock until the hold limit, but no reader loses data.

const MB = 1_048_576;
/**
 * A body is unclaimed if it has no reader after this long. Next.js neither reads nor cancels the response when its
 * client has disconnected, and that looks the same as a reader that's merely late.
 */
const UNCLAIMED_MS = 10_000;

/** Every body can buffer this much, whatever the others are doing. */
const GUARANTEED_BYTES = 65_536;
/** Only an unclaimed body is read further ahead than this, which makes it a large body. */
const SHORT_BYTES = MB;
const LARGE_BODY_MEMORY = 33 * MB;

/** How much all bodies may be using for one to grow. Short unclaimed bodies come first, since they gain the most. */
const BUDGET = { large: 40 * MB, short: 46 * MB, shortAndUnclaimed: 52 * MB };

/**
 * Nothing tells us when a body is garbage-collected, or when a Worker's request is stopped midway. So a body stops
 * counting this long after its source or its request has ended.
 */
const FORGET_MS = 30_000;

const buffering = /* @__PURE__ */ new Set<ReadAhead>();

/** One body's share of the budget. It doesn't reference the chunks, so a dropped body can be garbage-collected. */
export class ReadAhead {
  readonly #startedAt = systemClock.now();
  #endedAt = Number.POSITIVE_INFINITY;
  #aliveAt = 0;
  #memory = 0;
  #heartbeat: unknown;

  isUnclaimed(body: ReadableStream): boolean {
    return !body.locked && systemClock.now() - this.#startedAt >= UNCLAIMED_MS;
  }

  /** Counts `queue` toward the budget, and returns whether it may grow. */
  hasRoom(queue: ChunkQueue, isUnclaimed: boolean): boolean {
    if (queue.bytes < GUARANTEED_BYTES) return true;
    const isShort = queue.bytes < SHORT_BYTES;
    this.#memory = queue.memory;
    this.#markAlive();
    const hasRoom = isShort
      ? this.#isBelow(isUnclaimed ? BUDGET.shortAndUnclaimed : BUDGET.short, this.#aliveAt)
      : isUnclaimed && queue.memory < LARGE_BODY_MEMORY && this.#isBelow(BUDGET.large, this.#startedAt);
    // Reserve room for the next chunk, or concurrent bodies with large chunks would all take the same room.
    if (hasRoom) this.#memory += queue.newestSize;
    return hasRoom;
  }

  /**
   * Call this when the source has ended. The chunks may now be garbage, or a late reader may still want them. They keep
   * counting against concurrent large bodies, which bounds a burst, but not against later ones, which would otherwise
   * wait for memory that's probably free.
   */
  end(): void {
    this.#endedAt = systemClock.now();
    systemClock.clearTimeout(this.#heartbeat);
  }

  /** Call this when the queue is empty. */
  clear(): void {
    if (buffering.delete(this)) systemClock.clearTimeout(this.#heartbeat);
  }

  #markAlive(): void {
    this.#aliveAt = systemClock.now();
    // Moving it to the end keeps the set ordered by `aliveAt`.
    buffering.delete(this);
    for (const oldest of buffering.add(this)) {
      if (this.#aliveAt - oldest.#aliveAt < FORGET_MS) break;
      buffering.delete(oldest);
    }
    // Keep counting even if the source goes quiet.
    systemClock.clearTimeout(this.#heartbeat);
    this.#heartbeat = backgroundTimer(systemClock, () => this.#markAlive(), FORGET_MS / 3);
  }

  /** Whether the bodies whose sources hadn't ended by `since` use less than `limit`. */
  #isBelow(limit: number, since: number): boolean {
    let used = 0;
    for (const other of buffering) {
      if (other.#endedAt > since) used += other.#memory;
      if (used >= limit) return false;
    }
    return true;
  }
}
