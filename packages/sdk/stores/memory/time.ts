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

/** Simultaneous readings of the test clock and `Date`, with the `setTimeout` in use. */
interface Reading {
  readonly setTimeout: unknown;
  readonly at: number;
  readonly date: number;
}

/** The platform clock, except that `now()` also advances with fake timers, and with `Date` while they're installed. */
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
    // Keeping this offset also stops the clock from moving backward when a fake `performance` starts at 0.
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
          // The test may have set the date back since the previous origin.
          origin = start;
        }
        fn();
      }, ms);
    },
  };
}

/**
 * The store's time in integer milliseconds. It follows `Date` but doesn't jump while a lease is held, because a test
 * that only sets the date hasn't run the holder's timers.
 */
export function storeTime(clock: Clock, database: MemoryDatabase): () => number {
  let start = { time: clock.wall(), at: instant(clock) };
  return () => {
    const date = clock.wall();
    const steady = Math.floor(start.time + elapsedMs(clock, start.at));
    if (Math.abs(date - steady) <= ROUNDING_MS) return date;
    const ends = listLeaseEnds(database, steady);
    if (ends.some((end) => end > steady)) return steady;
    // Moving backward would revive an expired lease that's still stored.
    start = { time: ends.length > 0 ? Math.max(date, steady) : date, at: instant(clock) };
    return start.time;
  };
}

/** Kept short, because one lease-long timer would expire the lease in tests that run all timers. */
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
    // Don't clear earlier timers: `node:test` removes the wrong one when given a timer created before its reset.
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
