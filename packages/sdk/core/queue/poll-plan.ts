import { type Clock, reliableMs } from "../clock.ts";
import type { Attempt } from "./attempt.ts";
import { type Pace, pollingPace, type QueueState, wokenPace } from "./pace.ts";

/** The last poll is sent two round trips before the end of the wait, and at least this long. */
const MIN_LAST_POLL_MS = 50;
/** With `maxRequests`, the shortest pause before a poll at an expiry. It doubles with each request. */
const FIRST_GAP_MS = 25;

/**
 * The time until the last poll of a wait, or after that poll until the end. Without it, a wait could time out while the
 * lock is free: nobody reports the expiry of a lease.
 */
export function msUntilLastPoll(leftMs: number, roundTripMs: number): number {
  const lastPollInMs = leftMs - Math.max(2 * roundTripMs, MIN_LAST_POLL_MS);
  const hasTimeForPoll = lastPollInMs > roundTripMs;
  return hasTimeForPoll ? lastPollInMs : leftMs;
}

/**
 * When one wait polls: at the pace of its position, within `maxRequests`, and once more before `waitMs` is over.
 *
 * A waiter without notifications is in the queue only while it has a poll left for the end of its wait. Otherwise the
 * lock could be reserved for it without its knowledge, and its last try (`acquire.ts`) would meet that reservation.
 */
export class PollPlan {
  readonly #attempt: Attempt;
  readonly #polling: Pace;
  readonly #notified: Pace;

  constructor(clock: Clock, attempt: Attempt) {
    this.#attempt = attempt;
    this.#polling = pollingPace(clock, attempt.call.pollWindowMs, true);
    this.#notified = wokenPace(clock, attempt.call.options);
  }

  /** The pause before the next poll. `retryInMs`: what the store asked for instead. */
  nextMs(state: QueueState & { readonly retryInMs?: number | undefined }, isNotified: boolean): number {
    const pauseMs = state.retryInMs ?? (isNotified ? this.#notified : this.#polling).next(state);
    return this.#ration(pauseMs, state, isNotified);
  }

  /** Shortens a pause to the last poll, if a request is left for it, or else to the end of the wait. */
  withinWait(pauseMs: number): number {
    const { call, roundTripMs } = this.#attempt;
    const leftMs = call.leftMs();
    return Math.min(pauseMs, call.pollsLeft() > 0 ? msUntilLastPoll(leftMs, roundTripMs) : leftMs);
  }

  /**
   * With `maxRequests`, stretches a pause so that the remaining polls divide the rest of the wait evenly. The first waiter
   * polls sooner if a lease expires, in case its holder is gone.
   */
  #ration(pauseMs: number, { position, freeInMs }: QueueState, isNotified: boolean): number {
    const { call } = this.#attempt;
    const [leftMs, polls] = [call.leftMs(), call.pollsLeft()];
    if (!Number.isFinite(polls)) return pauseMs;
    const hasEnd = Number.isFinite(leftMs);
    const keptForEnd = hasEnd && !isNotified ? 1 : 0;
    if (polls <= keptForEnd) return hasEnd ? Number.POSITIVE_INFINITY : pauseMs;
    const stretchedMs = hasEnd ? Math.max(pauseMs, leftMs / polls) : pauseMs;
    // Many leases may expire in a row, and a poll for each would use up the requests.
    const expiryMs = Math.max(freeInMs, FIRST_GAP_MS * 2 ** call.requests);
    if (position !== 1 || expiryMs >= stretchedMs) return stretchedMs;
    // Not early, even if the server's clock is slower: that would take a second poll.
    const driftMs = expiryMs - reliableMs(expiryMs);
    return expiryMs + driftMs + 1;
  }
}
