import { type Clock, leaseValidityMs } from "../clock.ts";
import type { Attempt } from "./acquire-attempt.ts";
import {
  type PollSchedule,
  type QueueState,
  scheduleWithNotifications,
  scheduleWithoutNotifications,
} from "./poll-schedule.ts";

const LAST_POLL_MARGIN_MS = 50;
const BASE_POLL_DELAY_MS = 25;

/**
 * Returns the time until the final poll. If it's too late for that poll, returns the time until the deadline. The final
 * poll is needed because an expiring lease sends no notification, so a wait could otherwise time out on a free lock.
 */
export function msUntilLastPoll(remainingWaitMs: number, roundTripMs: number): number {
  const lastPollInMs = remainingWaitMs - Math.max(2 * roundTripMs, LAST_POLL_MARGIN_MS);
  const hasTimeForPoll = lastPollInMs > roundTripMs;
  return hasTimeForPoll ? lastPollInMs : remainingWaitMs;
}

/**
 * Schedules a wait's polls by queue position, within `maxRequests`, with a final poll before `waitMs` elapses.
 *
 * A waiter without notifications stays queued only while it has a request left for that final poll. Otherwise the lock
 * could be reserved for it without its knowledge, and that reservation would block the waiter's own final attempt
 * (`acquire.ts`).
 */
export class PollPlanner {
  readonly #attempt: Attempt;
  readonly #scheduleWithoutNotifications: PollSchedule;
  readonly #scheduleWithNotifications: PollSchedule;

  constructor(clock: Clock, attempt: Attempt) {
    this.#attempt = attempt;
    this.#scheduleWithoutNotifications = scheduleWithoutNotifications(clock, attempt.call.pollWindowMs, true);
    this.#scheduleWithNotifications = scheduleWithNotifications(clock, attempt.call.options);
  }

  nextDelayMs(
    queueState: QueueState & { readonly retryInMs?: number | undefined },
    hasNotifications: boolean,
  ): number {
    const delayMs =
      queueState.retryInMs ??
      (hasNotifications ? this.#scheduleWithNotifications : this.#scheduleWithoutNotifications).next(
        queueState,
      );
    return this.#spreadPolls(delayMs, queueState, hasNotifications);
  }

  clampToDeadline(delayMs: number): number {
    const { call, roundTripMs } = this.#attempt;
    const remainingWaitMs = call.leftMs();
    return Math.min(
      delayMs,
      call.pollsLeft() > 0 ? msUntilLastPoll(remainingWaitMs, roundTripMs) : remainingWaitMs,
    );
  }

  /**
   * With `maxRequests`, lengthens the delay to spread the remaining polls evenly over the remaining wait. The
   * first waiter polls sooner if a lease expires, in case the holder died.
   */
  #spreadPolls(delayMs: number, { position, freeInMs }: QueueState, hasNotifications: boolean): number {
    const { call } = this.#attempt;
    const [remainingWaitMs, pollsLeft] = [call.leftMs(), call.pollsLeft()];
    if (!Number.isFinite(pollsLeft)) return delayMs;
    const hasDeadline = Number.isFinite(remainingWaitMs);
    const reservedPollCount = hasDeadline && !hasNotifications ? 1 : 0;
    if (pollsLeft <= reservedPollCount) return hasDeadline ? Number.POSITIVE_INFINITY : delayMs;
    const spreadDelayMs = hasDeadline ? Math.max(delayMs, remainingWaitMs / pollsLeft) : delayMs;
    // The first waiter polls when the lease expires, but the minimum delay doubles with each request. Otherwise a
    // series of short leases would use up `maxRequests`.
    const expiryPollDelayMs = Math.max(freeInMs, BASE_POLL_DELAY_MS * 2 ** call.requests);
    if (position !== 1 || expiryPollDelayMs >= spreadDelayMs) return spreadDelayMs;
    // Allow for a slow server clock. Polling early would cost a second poll.
    const clockDriftMs = expiryPollDelayMs - leaseValidityMs(expiryPollDelayMs);
    return expiryPollDelayMs + clockDriftMs + 1;
  }
}
