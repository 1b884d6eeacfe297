import { systemClock } from "../../../core/clock.ts";

/** A WAIT is late once it has taken this many times as long as a healthy one, plus a margin for a busy event loop. */
const LATE_FACTOR = 1.5;
const LATE_MARGIN_MS = 10;
/** Limits the backlog that can build before the first WAIT of an outage is late. */
const MAX_PENDING_WAITS = 16;
/** Allows for a round trip, and for Redis checking timeouts only ten times a second. */
const REPLY_MARGIN_MS = 500;

interface PendingWait {
  readonly sentAt: number;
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

  hasRoom(): boolean {
    const now = systemClock.now();
    // A disconnected client still has its commands, and sends them all when it reconnects.
    if (this.#isConnected()) this.#waits = this.#waits.filter(({ lostAt }) => now < lostAt);
    const [oldest] = this.#waits;
    if (!oldest) return true;
    return now - oldest.sentAt < this.#lateAfterMs && this.#waits.length < MAX_PENDING_WAITS;
  }

  /** Records a WAIT that's being sent. Call the returned function when it ends. */
  add(timeoutMs: number): (wasAcknowledged: boolean) => void {
    const sentAt = systemClock.now();
    const countAhead = this.#waits.length;
    // Only such a WAIT shows how long a healthy one takes. Otherwise, a growing backlog would look healthy.
    const startsImmediately = countAhead === 0 && this.#isConnected();
    const wait = { sentAt, lostAt: sentAt + (countAhead + 1) * timeoutMs + REPLY_MARGIN_MS };
    this.#waits.push(wait);
    return (wasAcknowledged) => {
      this.#waits = this.#waits.filter((other) => other !== wait);
      if (!wasAcknowledged) this.#lateAfterMs = 0;
      else if (startsImmediately)
        this.#lateAfterMs = LATE_FACTOR * (systemClock.now() - sentAt) + LATE_MARGIN_MS;
    };
  }
}
