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
const UNCLAIMED_AFTER_MS = 10_000;

/** Every body can buffer this much, whatever the others are doing. */
const GUARANTEED_BYTES = 65_536;
/** Only an unclaimed body is read further ahead than this, which makes it a large body. */
const SHORT_BODY_BYTES = MB;
const LARGE_BODY_MEMORY = 33 * MB;

/** How much all bodies may be using for one to grow. Short unclaimed bodies come first, since they gain the most. */
const BUDGET = { large: 40 * MB, short: 46 * MB, shortAndUnclaimed: 52 * MB };

/**
 * Nothing tells us when a body is garbage-collected, or when a Worker's request is stopped midway. So a body stops
 * counting this long after its source or its request has ended.
 */
const FORGET_AFTER_MS = 30_000;

const bufferingBodies = /* @__PURE__ */ new Set<ReadAhead>();

/** One body's share of the budget. It doesn't reference the chunks, so a dropped body can be garbage-collected. */
export class ReadAhead {
  readonly #startedAt = systemClock.now();
  #endedAt = Number.POSITIVE_INFINITY;
  #lastAliveAt = 0;
  #memoryBytes = 0;
  #heartbeat: unknown;

  isUnclaimed(body: ReadableStream): boolean {
    return !body.locked && systemClock.now() - this.#startedAt >= UNCLAIMED_AFTER_MS;
  }

  /** Counts `queue` toward the budget, and returns whether it may grow. */
  hasRoom(queue: ChunkQueue, isUnclaimed: boolean): boolean {
    if (queue.bytes < GUARANTEED_BYTES) return true;
    const isShort = queue.bytes < SHORT_BODY_BYTES;
    this.#memoryBytes = queue.memoryBytes;
    this.#markAlive();
    const hasRoom = isShort
      ? this.#isUsageBelow(isUnclaimed ? BUDGET.shortAndUnclaimed : BUDGET.short, this.#lastAliveAt)
      : isUnclaimed &&
        queue.memoryBytes < LARGE_BODY_MEMORY &&
        this.#isUsageBelow(BUDGET.large, this.#startedAt);
    // Reserve room for the next chunk, or concurrent bodies with large chunks would all take the same room.
    if (hasRoom) this.#memoryBytes += queue.newestSize;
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
    if (bufferingBodies.delete(this)) systemClock.clearTimeout(this.#heartbeat);
  }

  #markAlive(): void {
    this.#lastAliveAt = systemClock.now();
    // Moving it to the end keeps the set ordered by `lastAliveAt`.
    bufferingBodies.delete(this);
    for (const oldest of bufferingBodies.add(this)) {
      if (this.#lastAliveAt - oldest.#lastAliveAt < FORGET_AFTER_MS) break;
      bufferingBodies.delete(oldest);
    }
    // Keep counting even if the source goes quiet.
    systemClock.clearTimeout(this.#heartbeat);
    this.#heartbeat = backgroundTimer(systemClock, () => this.#markAlive(), FORGET_AFTER_MS / 3);
  }

  /** Whether the bodies whose sources hadn't ended by `since` use less than `limit`. */
  #isUsageBelow(limit: number, since: number): boolean {
    let usedBytes = 0;
    for (const other of bufferingBodies) {
      if (other.#endedAt > since) usedBytes += other.#memoryBytes;
      if (usedBytes >= limit) return false;
    }
    return true;
  }
}
