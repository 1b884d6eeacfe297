import { systemClock } from "../clock.ts";
import type { ChunkQueue } from "./chunk-queue.ts";

// Reading ahead of a body's reader lets the source finish, which releases its lock. All bodies in the process share one
// memory budget for this, because a Worker has 128 MB for all of its requests.

const MB = 1_048_576;
/** Every body can buffer this much, so short responses don't depend on what other requests are doing. */
const GUARANTEED_BYTES = 65_536;
/** The limit for one body that has a reader, or may get one soon. */
const BODY_BYTES = MB;
/** The limit for all bodies together. */
const TOTAL_MEMORY = 48 * MB;
/** Unclaimed bodies stop earlier, which leaves room for the others. */
const UNCLAIMED_MEMORY = 33 * MB;
/**
 * A body is unclaimed if it has no reader after this long. Next.js neither reads nor cancels the response when its
 * client has disconnected, and that looks the same as a reader that's merely late.
 */
const UNCLAIMED_MS = 10_000;
/** Nothing tells us when a body is garbage-collected, or when a Worker's request is stopped midway. */
const FORGET_MS = 300_000;

const buffering = /* @__PURE__ */ new Set<ReadAhead>();

/** One body's share of the budget. It doesn't reference the chunks, so a dropped body can be garbage-collected. */
export class ReadAhead {
  readonly #startedAt = systemClock.now();
  #endedAt = Number.POSITIVE_INFINITY;
  #countedAt = 0;
  #memory = 0;

  isUnclaimed(body: ReadableStream): boolean {
    return !body.locked && systemClock.now() - this.#startedAt >= UNCLAIMED_MS;
  }

  /** Counts `queue` toward the budget, and returns whether it may grow. */
  hasRoom(queue: ChunkQueue, isUnclaimed: boolean): boolean {
    if (queue.bytes < GUARANTEED_BYTES) return true;
    this.#memory = queue.memory;
    this.#countedAt = systemClock.now();
    // Moving it to the end keeps the set ordered by `countedAt`.
    buffering.delete(this);
    for (const oldest of buffering.add(this)) {
      if (this.#countedAt - oldest.#countedAt < FORGET_MS) break;
      oldest.clear();
    }
    const hasRoom =
      queue.bytes < BODY_BYTES
        ? this.#isBelow(TOTAL_MEMORY, this.#countedAt)
        : isUnclaimed && this.#isBelow(UNCLAIMED_MEMORY, this.#startedAt);
    // Reserve room for the next chunk, or concurrent bodies with large chunks would all take the same room.
    if (hasRoom) this.#memory += queue.newestSize;
    return hasRoom;
  }

  /**
   * Call this when the source has ended. The chunks may now be garbage, or a late reader may still want them. They keep
   * counting against concurrent unclaimed bodies, which bounds a burst, but not against later ones, which would
   * otherwise wait for memory that's probably free.
   */
  end(): void {
    this.#endedAt = systemClock.now();
  }

  /** Call this when the queue is empty. */
  clear(): void {
    buffering.delete(this);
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
