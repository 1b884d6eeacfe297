import { backgroundTimer, type Clock, elapsedMs, instant, systemClock } from "../../core/clock.ts";
import type { MemoryDatabase } from "./database/database.ts";
import { names } from "./database/names.ts";
import { findLock } from "./lock/lock.ts";

// Tests can fake timers, `Date`, and `performance` independently (`node:test` never fakes `performance`). If a store
// and its clients used different time sources, a lease could expire in the store while its holder still relied on it.
// Sharing one clock makes them measure leases the same way.

/** Real timers fire early by less than this. */
const EARLY_MS = 2;
/** `Date` has millisecond resolution. */
const ROUNDING_MS = 1;

const platformSetTimeout = setTimeout;
const PlatformDate = Date;

function hasFakeTimers(): boolean {
  return setTimeout !== platformSetTimeout;
}

interface Reading {
  readonly setTimeout: unknown;
  readonly at: number;
  readonly date: number;
}

/**
 * The platform clock, except that `now()` also advances when a fake timer fires. While fake timers are installed, it
 * advances with `Date` too.
 */
export function testClock(): Clock {
  let latest = 0;
  let aheadMs = 0;
  /** The baseline for measuring elapsed time with `Date`. Each set of fake timers starts at its own date. */
  let origin: Reading | undefined;
  const now = () => {
    const byDate =
      hasFakeTimers() && origin?.setTimeout === setTimeout ? origin.at + Date.now() - origin.date : 0;
    const byPlatform = systemClock.now();
    latest = Math.max(latest, byPlatform + aheadMs, byDate);
    // Remember how far ahead of the platform clock we are, so later readings continue from here. This also stops the
    // clock from moving backward when a fake `performance` starts at 0.
    aheadMs = latest - byPlatform;
    if (hasFakeTimers() && origin?.setTimeout !== setTimeout)
      origin = { setTimeout, at: latest, date: Date.now() };
    return latest;
  };
  return {
    ...systemClock,
    now,
    setTimeout(fn, ms) {
      const start = { setTimeout, at: now(), date: Date.now() };
      return systemClock.setTimeout(() => {
        // When a timer fires, its delay has elapsed even if no clock shows it.
        if (start.at + ms - now() >= EARLY_MS) {
          latest = start.at + ms;
          // Measure `Date` from this timer's start, because the test may have set the date back since `origin` was
          // recorded.
          origin = start;
        }
        fn();
      }, ms);
    },
  };
}

/**
 * Returns a function that reads the store's time in integer milliseconds. The time follows `Date`, but ignores jumps in
 * `Date` while a lease is held. If a test only sets the date, the holder's timers don't run. Following that jump could
 * expire a lease that had no chance to renew.
 */
export function storeTime(clock: Clock, database: MemoryDatabase): () => number {
  let start = { time: clock.wall(), at: instant(clock) };
  return () => {
    const date = clock.wall();
    const steady = Math.floor(start.time + elapsedMs(clock, start.at));
    if (Math.abs(date - steady) <= ROUNDING_MS) return date;
    const ends = listLeaseEnds(database, steady);
    if (ends.some((end) => end > steady)) return steady;
    // Follow the jump in `Date`. But if an expired lease is still stored, don't go backward, because that would revive
    // the lease.
    start = { time: ends.length > 0 ? Math.max(date, steady) : date, at: instant(clock) };
    return start.time;
  };
}

/**
 * The interval of the `watchLeaseEnds` timer. It's short because some tests run all pending timers. If one timer lasted
 * as long as the lease, running it would advance the clock far enough to expire the lease.
 */
const WATCH_MS = 1000;

/**
 * If a test fakes timers but not `Date`, only a timer can reveal elapsed time. The returned function, called after each
 * command, keeps a timer running until the last lease ends.
 */
export function watchLeaseEnds(clock: Clock, database: MemoryDatabase, now: () => number): () => void {
  let latest: unknown;
  return function watch() {
    if (!hasFakeTimers() || Date !== PlatformDate) return;
    const time = now();
    if (!listLeaseEnds(database, time).some((end) => end > time)) return;
    // Ignore earlier timers instead of clearing them. If a timer was created before `node:test` reset its fake timers,
    // clearing it removes the wrong timer.
    const timer = backgroundTimer(clock, () => timer === latest && watch(), WATCH_MS);
    latest = timer;
  };
}

function listLeaseEnds(database: MemoryDatabase, now: number): number[] {
  const namespaces = new Set([...database.tables.keys()].map((key) => key.slice(0, key.indexOf(" "))));
  return [...namespaces].flatMap((namespace) => {
    const step = { database, namespace, now };
    const locks = names(step)
      .scan("0", Number.POSITIVE_INFINITY)
      .keys.map((name) => findLock(step, name));
    return locks.flatMap((lock) => lock?.holders.map(({ expiresAt }) => expiresAt) ?? []);
  });
}
