import { type Clock, randomFraction } from "../clock.ts";

/**
 * With notifications, a waiter polls only to keep its place, and in case it missed a notification. The interval is 5 s
 * for the first waiter and grows by 5 s per position, up to 30 s for the sixth. Behind that it grows by 1 s per
 * position, since every poll is billed. The maximum is 100 s: the server may delete a queue after two
 * minutes without a request.
 */
const HEARTBEAT_MS = 5000;
const FRONT_HEARTBEAT_MS = 30_000;
const FRONT = FRONT_HEARTBEAT_MS / HEARTBEAT_MS;
const FAR_HEARTBEAT_MS = 1000;
const MAX_HEARTBEAT_MS = 100_000;
/** After the end of a lease, each waiter polls later than the one ahead of it, by this share of a claim window. */
const STAGGER_SHARE = 1 / 20;
/** The difference grows with the position: it has doubled at this one. */
const STAGGER_DOUBLES_AT = 20;
/**
 * Without notifications: the assumed time per position, and the factor for the next pause if a poll shows no change.
 */
const PER_POSITION_MS = 40;
const PATIENT = { firstMs: PER_POSITION_MS, growth: 1.5 };
/** The first waiter of a lock polls more often, since only it can be granted the lock. */
const EAGER = { firstMs: 30, growth: 1.2 };

/** If the lock is free and the queue has moved this far, the server is skipping dead waiters, some with each request. */
const SKIPPED_AT_ONCE = 100;

export interface QueueState {
  /** From 1. A faulty server may return 0, which must not lead to polling without pauses. */
  readonly position: number;
  readonly freeInMs: number;
}

export interface Pace {
  /** Milliseconds until the next poll, given the latest result. */
  next(state: QueueState): number;
}

/**
 * The pace of a waiter with notifications. The first waiter polls when the current lease ends. The others are notified
 * when they become the first. In case those ahead have died with the holder, each polls later than the one ahead of it,
 * but none more than a TTL and half a claim window after the lease.
 */
export function wokenPace(clock: Clock, { claimMs, ttlMs }: { claimMs: number; ttlMs: number }): Pace {
  return {
    next: ({ position, freeInMs }) => {
      const ahead = Math.max(position - 1, 0);
      const staggerMs = ahead * claimMs * STAGGER_SHARE * (1 + ahead / STAGGER_DOUBLES_AT);
      const lateMs = Math.min(staggerMs, (ttlMs + claimMs / 2) / MAX_JITTER) * jitter(clock);
      return Math.min(freeInMs + 1 + lateMs, heartbeatMs(position) * (0.75 + randomFraction(clock) / 4));
    },
  };
}

const MAX_JITTER = 1.25;

function jitter(clock: Clock): number {
  return 1 + randomFraction(clock) * (MAX_JITTER - 1);
}

function heartbeatMs(position: number): number {
  if (position <= FRONT) return HEARTBEAT_MS * Math.max(position, 1);
  return Math.min(FRONT_HEARTBEAT_MS + FAR_HEARTBEAT_MS * (position - FRONT), MAX_HEARTBEAT_MS);
}

/** A store that fails at once is not asked again sooner, even if the lock should be free by now. */
const MIN_UNANSWERED_MS = 200;

/** The assumed state after a poll without an answer. The next poll must come before the server deletes the queue. */
export function unanswered(state: QueueState): QueueState {
  const freeInMs = Math.max(state.freeInMs, MIN_UNANSWERED_MS);
  return { ...state, position: Math.min(state.position, FRONT), freeInMs };
}

/** A queue seldom needs longer for one position, and hardly ever less than the second time. */
const USUAL_MOVE_MS = 150;
const FASTEST_MOVE_MS = 10;

/**
 * How long to wait for a notification before polling for a grant that was published before the stream was open. A
 * waiter joins the queue first and opens its stream `deafMs` later. The result depends on the time that the queue needs
 * to reach its position: most waiters are notified before, and need no poll. If it may have been granted the lock
 * already, the result is at most half a claim window after it has joined. Otherwise the poll only finds out whether
 * those ahead are dead. If one release can admit many waiters, pass 1 as the position of each.
 */
export function unheardMs(claimMs: number, position: number, deafMs: number): number {
  const mayHaveIt = (position - 1) * FASTEST_MOVE_MS <= deafMs;
  const longestMs = mayHaveIt ? claimMs / 2 : claimMs * 0.75;
  return Math.max(Math.min((position - 1) * USUAL_MOVE_MS, longestMs) - deafMs, 0);
}

/**
 * The pace of a waiter without notifications. It polls often near the front, rarely far back, and less and less while
 * its position stays the same. Pauses are at most half a claim window, since a grant must be found within one. The
 * first waiter also polls when the current lease ends. `eager` makes it poll faster, for a lock.
 */
export function pollingPace(clock: Clock, claimMs: number, eager: boolean): Pace {
  let last = Number.POSITIVE_INFINITY;
  let factor = 1;
  return {
    next({ position, freeInMs }) {
      const isSkipping = freeInMs === 0 && Number.isFinite(last) && last - position >= SKIPPED_AT_ONCE;
      const { firstMs, growth } = eager && position <= 1 ? EAGER : PATIENT;
      factor = position < last ? 1 : factor * growth;
      last = position;
      if (isSkipping) return 1;
      const basisMs = position <= 1 ? firstMs : position * PER_POSITION_MS;
      const pauseMs = Math.min(basisMs * factor, claimMs / 2) * (0.75 + randomFraction(clock) / 2);
      return position <= 1 ? Math.min(pauseMs, freeInMs + 1) : pauseMs;
    },
  };
}
