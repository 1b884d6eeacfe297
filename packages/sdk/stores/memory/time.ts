import { backgroundTimer, type Clock, elapsedMs, instant, systemClock } from "../../core/clock.ts";
import type { MemoryDatabase } from "./database/database.ts";
import { names } from "./database/names.ts";
import { findLock } from "./lock/lock.ts";

// A test may replace the timers, `Date` and `performance`, each without the others: `node:test` never replaces
// `performance`. If a store and its clients read different ones, a lease expires in the store while its holder relies
// on it. So they share one clock, and the store measures a lease as its holder does.

/** Real timers fire early by less than this. */
const EARLY_MS = 2;
/** The date counts whole milliseconds. */
const ROUNDING_MS = 1;

const platformSetTimeout = setTimeout;
const PlatformDate = Date;

function hasFakeTimers(): boolean {
  return setTimeout !== platformSetTimeout;
}

/** One moment on the test clock and by the date, with the `setTimeout` that was in use. */
interface Reading {
  readonly setTimeout: unknown;
  readonly at: number;
  readonly date: number;
}

/** The platform's clock, whose `now()` also advances with fake timers, and with the date while those are in use. */
export function testClock(): Clock {
  let latest = 0;
  let aheadMs = 0;
  /** The moment from which the date counts. Each set of fake timers begins with a date of its own. */
  let origin: Reading | undefined;
  const now = () => {
    const byDate =
      hasFakeTimers() && origin?.setTimeout === setTimeout ? origin.at + Date.now() - origin.date : 0;
    const byPlatform = systemClock.now();
    latest = Math.max(latest, byPlatform + aheadMs, byDate);
    // Also keeps the clock from going back when a fake `performance` begins at 0.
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
        // When a timer fires, its delay has passed, even if no clock shows that.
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
 * The store's time in whole milliseconds. It is the date, except that it does not jump under a lease: a test that only
 * sets the date has not let a holder's timers run.
 */
export function storeTime(clock: Clock, database: MemoryDatabase): () => number {
  let start = { time: clock.wall(), at: instant(clock) };
  return () => {
    const date = clock.wall();
    const steady = Math.floor(start.time + elapsedMs(clock, start.at));
    if (Math.abs(date - steady) <= ROUNDING_MS) return date;
    const ends = listLeaseEnds(database, steady);
    if (ends.some((end) => end > steady)) return steady;
    // Going back would revive a lease that has expired and is still stored.
    start = { time: ends.length > 0 ? Math.max(date, steady) : date, at: instant(clock) };
    return start.time;
  };
}

/** A timer for a whole lease would end that lease in a test that runs all its timers. */
const WATCH_MS = 1000;

/**
 * If a test fakes the timers but not the date, only a timer shows that time has passed. The returned function keeps one
 * running until the last lease has ended, and is called after each command.
 */
export function watchLeaseEnds(clock: Clock, database: MemoryDatabase, now: () => number): () => void {
  let latest: unknown;
  return function watch() {
    if (!hasFakeTimers() || Date !== PlatformDate) return;
    const time = now();
    if (!listLeaseEnds(database, time).some((end) => end > time)) return;
    // Earlier timers are not cleared: given one from before its reset, `node:test` removes another.
    const timer = backgroundTimer(clock, () => timer === latest && watch(), WATCH_MS);
    latest = timer;
  };
}

/** When each stored lease ends, in all namespaces. */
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
