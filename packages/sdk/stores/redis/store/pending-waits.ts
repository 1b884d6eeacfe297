import { systemClock } from "../../../core/clock.ts";

/** A WAIT is late once it has taken this many times as long as a healthy one, plus a margin for a busy event loop. */
const LATE_FACTOR = 1.5;
const LATE_MARGIN_MS = 10;
/** Limits the backlog that can build before the first WAIT of an outage is late. */
const MAX_PENDING_WAITS = 16;
/**
 * From this many pending WAITs, further ones are spaced apart by a fraction of the time after which one is late. A burst
 * would otherwise reach the limit, and later scripts would wait for most of a round trip.
 */
const MAX_UNSPACED_WAITS = 10;
const SPACING_FRACTION = 1 / 20;
/** How often a blocked queue checks whether the reply it's waiting for is lost. */
const RECHECK_INTERVAL_MS = 100;
/** Redis checks timeouts only this often. */
const REDIS_TICK_MS = 100;
const ROUND_TRIP_MARGIN_MS = 400;

interface PendingWait {
  readonly sentAt: number;
  readonly maxBlockMs: number;
  /** When to assume that the reply is lost. Some client options leave a command unsettled after a reconnect. */
  readonly lostAt: number;
}

/** Tracks a connection's unanswered WAITs, to decide whether it can take another. */
export class PendingWaits {
  readonly #isConnected: () => boolean;
  #waits: PendingWait[] = [];
  /** 0 unless the replicas are known to be healthy, which allows only one WAIT at a time. */
  #lateAfterMs = 0;

  constructor(isConnected: () => boolean) {
    this.#isConnected = isConnected;
  }

  /** Returns 0 if a WAIT can be sent now, or else when to ask again. */
  msUntilRoom(): number {
    const now = systemClock.now();
    // A disconnected client still has its commands, and sends them all when it reconnects.
    if (this.#isConnected()) this.#waits = this.#waits.filter(({ lostAt }) => now < lostAt);
    const [oldest] = this.#waits;
    const newest = this.#waits.at(-1);
    if (!oldest || !newest) return 0;
    if (now - oldest.sentAt >= this.#lateAfterMs || this.#waits.length >= MAX_PENDING_WAITS)
      return RECHECK_INTERVAL_MS;
    if (this.#waits.length < MAX_UNSPACED_WAITS) return 0;
    return Math.max(newest.sentAt + SPACING_FRACTION * this.#lateAfterMs - now, 0);
  }

  /** Records WAITs that are being sent together, which count as one. Call the returned function when they end. */
  add(timeoutsMs: readonly number[]): (wasAcknowledged: boolean) => void {
    const sentAt = systemClock.now();
    // Only such a WAIT shows how long a healthy one takes. Otherwise, a growing backlog would look healthy.
    const startsImmediately = this.#waits.length === 0 && this.#isConnected();
    const backlogMs = this.#waits.reduce((sum, wait) => sum + wait.maxBlockMs, 0);
    const maxBlockMs = timeoutsMs.reduce((sum, timeoutMs) => sum + timeoutMs + REDIS_TICK_MS, 0);
    const wait = { sentAt, maxBlockMs, lostAt: sentAt + backlogMs + maxBlockMs + ROUND_TRIP_MARGIN_MS };
    this.#waits.push(wait);
    return (wasAcknowledged) => {
      this.#waits = this.#waits.filter((other) => other !== wait);
      if (!wasAcknowledged) this.#lateAfterMs = 0;
      else if (startsImmediately)
        this.#lateAfterMs = LATE_FACTOR * (systemClock.now() - sentAt) + LATE_MARGIN_MS;
    };
  }
}
