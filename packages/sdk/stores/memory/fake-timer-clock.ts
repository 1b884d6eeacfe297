import { backgroundTimer, type Clock, elapsedMs, instant, systemClock } from "../../core/clock.ts";
import type { MemoryDatabase } from "./database/database.ts";
import { lockNamesTable } from "./database/lock-names-table.ts";
import { findLock } from "./lock/lock-state.ts";

// Tests can fake timers, `Date`, and `performance` independently (`node:test` never fakes `performance`). If a store
// and its clients used different time sources, a lease could expire in the store while its holder still relied on it.
// Sharing one clock makes them measure leases the same way.

/** Real timers fire early by less than this. */
const TIMER_TOLERANCE_MS = 2;
/** `Date` has millisecond resolution. */
const DATE_RESOLUTION_MS = 1;

const platformSetTimeout = setTimeout;
const PlatformDate = Date;

function hasFakeTimers(): boolean {
  return setTimeout !== platformSetTimeout;
}

interface ClockReading {
  readonly setTimeout: unknown;
  readonly at: number;
  readonly date: number;
}

/**
 * The platform clock, except that `now()` also advances when a fake timer fires. While fake timers are installed, it
 * advances with `Date` too.
 */
export function createFakeTimerAwareClock(): Clock {
  let latestClockTime = 0;
  let platformClockOffsetMs = 0;
  /** The baseline for measuring elapsed time with `Date`. Each set of fake timers starts at its own date. */
  let dateBaseline: ClockReading | undefined;
  const now = () => {
    const dateBasedNow =
      hasFakeTimers() && dateBaseline?.setTimeout === setTimeout
        ? dateBaseline.at + Date.now() - dateBaseline.date
        : 0;
    const platformNow = systemClock.now();
    latestClockTime = Math.max(latestClockTime, platformNow + platformClockOffsetMs, dateBasedNow);
    // Remember how far ahead of the platform clock we are, so later readings continue from here. This also stops the
    // clock from moving backward when a fake `performance` starts at 0.
    platformClockOffsetMs = latestClockTime - platformNow;
    if (hasFakeTimers() && dateBaseline?.setTimeout !== setTimeout)
      dateBaseline = { setTimeout, at: latestClockTime, date: Date.now() };
    return latestClockTime;
  };
  return {
    ...systemClock,
    now,
    setTimeout(fn, delayMs) {
      const timerStartReading = { setTimeout, at: now(), date: Date.now() };
      return systemClock.setTimeout(() => {
        // When a timer fires, its delay has elapsed even if no clock shows it.
        if (timerStartReading.at + delayMs - now() >= TIMER_TOLERANCE_MS) {
          latestClockTime = timerStartReading.at + delayMs;
          // Measure `Date` from this timer's start, because the test may have set the date back since `dateBaseline`
          // was recorded.
          dateBaseline = timerStartReading;
        }
        fn();
      }, delayMs);
    },
  };
}

/**
 * Returns a function that reads the store's time in integer milliseconds. The time follows `Date`, but ignores jumps in
 * `Date` while a lease is held. If a test only sets the date, the holder's timers don't run. Following that jump could
 * expire a lease that had no chance to renew.
 */
export function createStoreTimeSource(clock: Clock, database: MemoryDatabase): () => number {
  let timeAnchor = { time: clock.wall(), at: instant(clock) };
  return () => {
    const wallTime = clock.wall();
    const monotonicTime = Math.floor(timeAnchor.time + elapsedMs(clock, timeAnchor.at));
    if (Math.abs(wallTime - monotonicTime) <= DATE_RESOLUTION_MS) return wallTime;
    const leaseExpiryTimes = listLeaseExpiryTimes(database, monotonicTime);
    if (leaseExpiryTimes.some((leaseExpiryTime) => leaseExpiryTime > monotonicTime)) return monotonicTime;
    // Follow the jump in `Date`. But if an expired lease is still stored, don't go backward, because that would revive
    // the lease.
    timeAnchor = {
      time: leaseExpiryTimes.length > 0 ? Math.max(wallTime, monotonicTime) : wallTime,
      at: instant(clock),
    };
    return timeAnchor.time;
  };
}

/**
 * The interval of the `watchLeaseExpiry` timer. It's short because some tests run all pending timers. If one timer
 * lasted as long as the lease, running it would advance the clock far enough to expire the lease.
 */
const WATCH_INTERVAL_MS = 1000;

/**
 * If a test fakes timers but not `Date`, only a timer can reveal elapsed time. The returned function, called after each
 * command, keeps a timer running until the last lease ends.
 */
export function watchLeaseExpiry(clock: Clock, database: MemoryDatabase, now: () => number): () => void {
  let latestTimer: unknown;
  return function scheduleLeaseTimer() {
    if (!hasFakeTimers() || Date !== PlatformDate) return;
    const storeTime = now();
    if (!listLeaseExpiryTimes(database, storeTime).some((leaseExpiryTime) => leaseExpiryTime > storeTime))
      return;
    // Ignore earlier timers instead of clearing them. If a timer was created before `node:test` reset its fake timers,
    // clearing it removes the wrong timer.
    const timer = backgroundTimer(
      clock,
      () => timer === latestTimer && scheduleLeaseTimer(),
      WATCH_INTERVAL_MS,
    );
    latestTimer = timer;
  };
}

function listLeaseExpiryTimes(database: MemoryDatabase, now: number): number[] {
  const namespaces = new Set([...database.tables.keys()].map((key) => key.slice(0, key.indexOf(" "))));
  return [...namespaces].flatMap((namespace) => {
    const context = { database, namespace, now };
    const locks = lockNamesTable(context)
      .scan("0", Number.POSITIVE_INFINITY)
      .keys.map((name) => findLock(context, name));
    return locks.flatMap((lock) => lock?.holders.map(({ expiresAt }) => expiresAt) ?? []);
  });
}
