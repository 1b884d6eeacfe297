import { type Clock, randomFraction } from "../clock.ts";

/**
 * A subscribed waiter polls only to keep its position and catch missed notifications. The interval is 5 s per
 * position up to 30 s (sixth in line), then keeps growing by 1 s per position because every poll is billed.
 * It's capped at 100 s because the server may delete a queue that's idle for two minutes.
 */
const HEARTBEAT_PER_POSITION_MS = 5000;
const MAX_QUEUE_FRONT_HEARTBEAT_MS = 30_000;
const QUEUE_FRONT_LENGTH = MAX_QUEUE_FRONT_HEARTBEAT_MS / HEARTBEAT_PER_POSITION_MS;
const QUEUE_BACK_HEARTBEAT_STEP_MS = 1000;
const MAX_HEARTBEAT_MS = 100_000;
/** When a lease ends, successive waiters stagger their polls by this fraction of the claim window. */
const POLL_STAGGER_FRACTION = 1 / 20;
/**
 * The gap between successive waiters' polls grows with queue position. A waiter at about this position is delayed twice
 * as long as it would be if the gap were fixed.
 */
const STAGGER_DOUBLING_POSITION = 20;
/**
 * The estimated time to advance one queue position, used when polling without notifications. In `NORMAL_BACKOFF` and
 * `FIRST_WAITER_BACKOFF` below, the delay is multiplied by `growthFactor` each time a poll shows no progress.
 */
const POLL_DELAY_PER_POSITION_MS = 40;
const NORMAL_BACKOFF = { firstMs: POLL_DELAY_PER_POSITION_MS, growthFactor: 1.5 };
/** A lock's first waiter polls faster because only it can acquire the lock. */
const FIRST_WAITER_BACKOFF = { firstMs: 30, growthFactor: 1.2 };

/**
 * If the lock is free and a waiter moved up this many positions between polls, the server is skipping dead waiters, one
 * batch per request.
 */
const WAITERS_SKIPPED_PER_BATCH = 100;

export interface QueueState {
  /** 1-based. A faulty server may return 0, which must not cause a busy loop. */
  readonly position: number;
  readonly freeInMs: number;
}

export interface PollSchedule {
  /** Milliseconds until the next poll, given the latest result. */
  next(queueState: QueueState): number;
}

/**
 * Polling schedule with notifications. The first waiter polls when the current lease ends. The others are notified when
 * they reach the front, but they also poll at staggered times in case the holder and the waiters ahead all died. Those
 * polls come at most one TTL plus half a claim window after the lease ends.
 */
export function scheduleWithNotifications(
  clock: Clock,
  { claimMs, ttlMs }: { claimMs: number; ttlMs: number },
): PollSchedule {
  return {
    next: ({ position, freeInMs }) => {
      const waitersAhead = Math.max(position - 1, 0);
      const staggerMs =
        waitersAhead * claimMs * POLL_STAGGER_FRACTION * (1 + waitersAhead / STAGGER_DOUBLING_POSITION);
      const jitteredStaggerMs =
        Math.min(staggerMs, (ttlMs + claimMs / 2) / MAX_JITTER_FACTOR) * jitterFactor(clock);
      return Math.min(
        freeInMs + 1 + jitteredStaggerMs,
        heartbeatIntervalMs(position) * (0.75 + randomFraction(clock) / 4),
      );
    },
  };
}

const MAX_JITTER_FACTOR = 1.25;

function jitterFactor(clock: Clock): number {
  return 1 + randomFraction(clock) * (MAX_JITTER_FACTOR - 1);
}

function heartbeatIntervalMs(position: number): number {
  if (position <= QUEUE_FRONT_LENGTH) return HEARTBEAT_PER_POSITION_MS * Math.max(position, 1);
  return Math.min(
    MAX_QUEUE_FRONT_HEARTBEAT_MS + QUEUE_BACK_HEARTBEAT_STEP_MS * (position - QUEUE_FRONT_LENGTH),
    MAX_HEARTBEAT_MS,
  );
}

/** Minimum delay after a failed poll, even if the lock should be free by now. */
const MIN_FAILED_POLL_DELAY_MS = 200;

/**
 * The state to assume after a failed poll. Capping the position shortens the delay, so the next poll arrives before the
 * server deletes the idle queue.
 */
export function stateAfterFailedPoll(queueState: QueueState): QueueState {
  const freeInMs = Math.max(queueState.freeInMs, MIN_FAILED_POLL_DELAY_MS);
  return { ...queueState, position: Math.min(queueState.position, QUEUE_FRONT_LENGTH), freeInMs };
}

/** Estimates of the time to advance one queue position: a typical upper bound, then a lower bound. */
const TYPICAL_MS_PER_POSITION = 150;
const MIN_MS_PER_POSITION = 10;

/**
 * The delay before a catch-up poll. A waiter's stream opens `subscribeLagMs` after the waiter joins the queue, so the
 * waiter misses any grant published in that gap. The catch-up poll finds such a grant.
 *
 * The delay scales with queue position, so most waiters get a notification before the poll is due and never send it. If
 * a waiter is near the front, it may have been granted the lock during the gap, so it polls within half a claim window
 * of joining. For waiters further back, the poll only detects dead waiters ahead.
 *
 * If one release can admit multiple waiters, pass position 1 for every waiter.
 */
export function catchUpPollDelayMs(claimWindowMs: number, position: number, subscribeLagMs: number): number {
  const mayBeGranted = (position - 1) * MIN_MS_PER_POSITION <= subscribeLagMs;
  const maxDelayMs = mayBeGranted ? claimWindowMs / 2 : claimWindowMs * 0.75;
  return Math.max(Math.min((position - 1) * TYPICAL_MS_PER_POSITION, maxDelayMs) - subscribeLagMs, 0);
}

/**
 * Polling schedule without notifications: frequent near the front, rare at the back, and backing off while
 * the position is unchanged. Delays are capped at half a claim window (before jitter) so grants are found in
 * time. The first waiter also polls when the current lease ends, and faster if `boostsFirstWaiter` is set (for locks).
 */
export function scheduleWithoutNotifications(
  clock: Clock,
  claimWindowMs: number,
  boostsFirstWaiter: boolean,
): PollSchedule {
  let lastPosition = Number.POSITIVE_INFINITY;
  let backoffFactor = 1;
  return {
    next({ position, freeInMs }) {
      const isSkippingDeadWaiters =
        freeInMs === 0 &&
        Number.isFinite(lastPosition) &&
        lastPosition - position >= WAITERS_SKIPPED_PER_BATCH;
      const { firstMs, growthFactor } =
        boostsFirstWaiter && position <= 1 ? FIRST_WAITER_BACKOFF : NORMAL_BACKOFF;
      backoffFactor = position < lastPosition ? 1 : backoffFactor * growthFactor;
      lastPosition = position;
      if (isSkippingDeadWaiters) return 1;
      const baseDelayMs = position <= 1 ? firstMs : position * POLL_DELAY_PER_POSITION_MS;
      const delayMs =
        Math.min(baseDelayMs * backoffFactor, claimWindowMs / 2) * (0.75 + randomFraction(clock) / 2);
      return position <= 1 ? Math.min(delayMs, freeInMs + 1) : delayMs;
    },
  };
}
