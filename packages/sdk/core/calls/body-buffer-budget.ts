import { backgroundTimer, systemClock } from "../clock.ts";
import type { ChunkQueue } from "./body-chunk-queue.ts";

// Reading ahead of a body's reader lets the source finish, which releases its lock. All bodies in the process share one
// memory budget for this, because a Worker has 128 MB for all of its requests. A body that doesn't fit waits, so it
// may keep its lock until the hold limit, but no reader loses data.

const MB = 1_048_576;
/**
 * A body is unclaimed if it has no reader after this long. Next.js neither reads nor cancels the response when its
 * client has disconnected, and that looks the same as a reader that's merely late.
 */
const READER_TIMEOUT_MS = 10_000;

/** Every body can buffer this much, whatever the others are doing. */
const GUARANTEED_BUFFER_BYTES = 65_536;
/** Only an unclaimed body is read further ahead than this, which makes it a large body. */
const SHORT_BODY_BYTES = MB;
const MAX_LARGE_BODY_BYTES = 33 * MB;

/** How much all bodies may be using for one to grow. Short unclaimed bodies come first, since they gain the most. */
const MEMORY_BUDGET_BYTES = { large: 40 * MB, short: 46 * MB, shortAndUnclaimed: 52 * MB };

/**
 * Nothing tells us when a body is garbage-collected, or when a Worker's request is stopped midway. So a body stops
 * counting this long after its source or its request has ended.
 */
const STOP_COUNTING_AFTER_MS = 30_000;

const bufferingBodies = /* @__PURE__ */ new Set<BodyBufferBudget>();

/** One body's share of the budget. It doesn't reference the chunks, so a dropped body can be garbage-collected. */
export class BodyBufferBudget {
  readonly #startedAt = systemClock.now();
  #sourceEndedAt = Number.POSITIVE_INFINITY;
  #lastHeartbeatAt = 0;
  #memoryBytes = 0;
  #heartbeatTimer: unknown;

  isUnclaimed(body: ReadableStream): boolean {
    return !body.locked && systemClock.now() - this.#startedAt >= READER_TIMEOUT_MS;
  }

  /** Counts `queue` toward the budget, and returns whether it may grow. */
  hasRoom(queue: ChunkQueue, isUnclaimed: boolean): boolean {
    if (queue.bytes < GUARANTEED_BUFFER_BYTES) return true;
    const isShortBody = queue.bytes < SHORT_BODY_BYTES;
    this.#memoryBytes = queue.memoryBytes;
    this.#recordHeartbeat();
    const hasRoom = isShortBody
      ? this.#isUsageBelow(
          isUnclaimed ? MEMORY_BUDGET_BYTES.shortAndUnclaimed : MEMORY_BUDGET_BYTES.short,
          this.#lastHeartbeatAt,
        )
      : isUnclaimed &&
        queue.memoryBytes < MAX_LARGE_BODY_BYTES &&
        this.#isUsageBelow(MEMORY_BUDGET_BYTES.large, this.#startedAt);
    // Reserve room for the next chunk, or concurrent bodies with large chunks would all take the same room.
    if (hasRoom) this.#memoryBytes += queue.newestEntryBytes;
    return hasRoom;
  }

  /**
   * Call this when the source has ended. The chunks may now be garbage, or a late reader may still want them. They keep
   * counting against concurrent large bodies, which bounds a burst, but not against later ones, which would otherwise
   * wait for memory that's probably free.
   */
  end(): void {
    this.#sourceEndedAt = systemClock.now();
    systemClock.clearTimeout(this.#heartbeatTimer);
  }

  /** Call this when the queue is empty. */
  clear(): void {
    if (bufferingBodies.delete(this)) systemClock.clearTimeout(this.#heartbeatTimer);
  }

  #recordHeartbeat(): void {
    this.#lastHeartbeatAt = systemClock.now();
    // Moving it to the end keeps the set ordered by `lastHeartbeatAt`.
    bufferingBodies.delete(this);
    for (const oldestBody of bufferingBodies.add(this)) {
      if (this.#lastHeartbeatAt - oldestBody.#lastHeartbeatAt < STOP_COUNTING_AFTER_MS) break;
      bufferingBodies.delete(oldestBody);
    }
    // Keep counting even if the source goes quiet.
    systemClock.clearTimeout(this.#heartbeatTimer);
    this.#heartbeatTimer = backgroundTimer(
      systemClock,
      () => this.#recordHeartbeat(),
      STOP_COUNTING_AFTER_MS / 3,
    );
  }

  /** Whether the bodies whose sources hadn't ended by `activeSince` use less than `limitBytes`. */
  #isUsageBelow(limitBytes: number, activeSince: number): boolean {
    let usedBytes = 0;
    for (const otherBody of bufferingBodies) {
      if (otherBody.#sourceEndedAt > activeSince) usedBytes += otherBody.#memoryBytes;
      if (usedBytes >= limitBytes) return false;
    }
    return true;
  }
}
