import { systemClock } from "../clock.ts";
import type { ChunkQueue } from "./chunk-queue.ts";

// Reading ahead of a body's reader lets the source finish, which releases its lock. All bodies in the process share one
// memory budget for this, because a Worker has 128 MB for all of its requests.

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
 * counting once it has neither grown nor waited for room for this long.
 */
const FORGET_MS = 30_000;

const buffering = /* @__PURE__ */ new Set<ReadAhead>();

/** One body's share of the budget. It doesn't reference the chunks, so a dropped body can be garbage-collected. */
export class ReadAhead {
  readonly #startedAt = systemClock.now();
  #endedAt = Number.POSITIVE_INFINITY;
  #countedAt = 0;
  #memory = 0;
  #isLarge = false;

  isUnclaimed(body: ReadableStream): boolean {
    return !body.locked && systemClock.now() - this.#startedAt >= UNCLAIMED_MS;
  }

  /** Counts `queue` toward the budget, and returns whether it may grow. */
  hasRoom(queue: ChunkQueue, isUnclaimed: boolean): boolean {
    if (queue.bytes < GUARANTEED_BYTES) return true;
    const isShort = queue.bytes < SHORT_BYTES;
    this.#isLarge = isUnclaimed && !isShort;
    this.#count(queue.memory);
    const hasRoom = isShort
      ? this.#isBelow(isUnclaimed ? BUDGET.shortAndUnclaimed : BUDGET.short, this.#countedAt)
      : isUnclaimed && this.#hasRoomAsLarge();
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
    this.#isLarge = false;
  }

  /** Call this when the queue is empty. */
  clear(): void {
    buffering.delete(this);
  }

  #count(memory: number): void {
    this.#memory = memory;
    this.#countedAt = systemClock.now();
    // Moving it to the end keeps the set ordered by `countedAt`.
    buffering.delete(this);
    for (const oldest of buffering.add(this)) {
      if (this.#countedAt - oldest.#countedAt < FORGET_MS) break;
      oldest.clear();
    }
  }

  /** The others leave room for the largest body, so they finish in turn. With equal shares, none might finish. */
  #hasRoomAsLarge(): boolean {
    let largest = 0;
    for (const other of buffering) if (other.#isLarge) largest = Math.max(largest, other.#memory);
    const reserved = largest > this.#memory ? Math.max(LARGE_BODY_MEMORY - largest, 0) : 0;
    return this.#memory < LARGE_BODY_MEMORY && this.#isBelow(BUDGET.large - reserved, this.#startedAt);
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
