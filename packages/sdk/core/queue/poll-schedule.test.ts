import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Clock, systemClock } from "../clock.ts";
import {
  catchUpPollDelayMs,
  scheduleWithNotifications,
  scheduleWithoutNotifications,
  stateAfterFailedPoll,
} from "./poll-schedule.ts";

const whole = fc.oneof(fc.nat({ max: 20 }), fc.nat({ max: 5000 }), fc.nat({ max: Number.MAX_SAFE_INTEGER }));
/** Any state a server may report, including nonsense such as a waiter at position 0. */
const look = fc.record({
  position: whole,
  freeInMs: fc.oneof(whole, fc.constant(Number.POSITIVE_INFINITY)),
});
const claims = fc.integer({ min: 100, max: 60_000 });
const byte = fc.oneof(fc.constantFrom(0, 255), fc.nat({ max: 255 }));
const clocks = fc
  .tuple(byte, byte)
  .map((bytes): Clock => ({ ...systemClock, randomBytes: () => Uint8Array.from(bytes) }));

const DEFAULTS = { claimMs: 2000, ttlMs: 30_000 };

test("with notifications, a thousand waiters behind a renewed lease send about 20 polls per second in total", () => {
  for (const freeInMs of [25_000, 3_600_000]) {
    const pace = scheduleWithNotifications(systemClock, DEFAULTS);
    const pauses = Array.from({ length: 1000 }, (_, i) => pace.next({ position: i + 1, freeInMs }));
    expect(Math.max(...pauses)).toBeLessThanOrEqual(100_000);
    expect(pauses[0]).toBeLessThanOrEqual(5001);
    expect(pauses[5]).toBeLessThanOrEqual(30_001);
    expect(pauses.reduce((polls, pauseMs) => polls + 1000 / pauseMs, 0)).toBeLessThan(21);
  }
});

test("with notifications, every waiter polls within one TTL plus half of claimMs after the lease expires", async () => {
  await fc.assert(
    fc.property(clocks, claims, claims, look, (clock, claimMs, ttlMs, state) => {
      const pauseMs = scheduleWithNotifications(clock, { claimMs, ttlMs }).next(state);
      expect(pauseMs).toBeLessThanOrEqual(state.freeInMs + ttlMs + claimMs / 2 + 2);
    }),
  );
});

test("after a failed poll, a waiter polls again within 30 s, before the server deletes the queue", () => {
  const state = stateAfterFailedPoll({ position: 500, freeInMs: 3_600_000 });
  expect(scheduleWithNotifications(systemClock, DEFAULTS).next(state)).toBeLessThanOrEqual(30_000);
});

test("without notifications, waiters poll within half of claimMs plus jitter, and the first waiter by lease expiry", async () => {
  await fc.assert(
    fc.property(clocks, claims, fc.boolean(), fc.array(look), (clock, claimMs, eager, looks) => {
      const pace = scheduleWithoutNotifications(clock, claimMs, eager);
      for (const seen of looks) {
        const pauseMs = pace.next(seen);
        expect(pauseMs).toBeGreaterThanOrEqual(1);
        expect(pauseMs).toBeLessThanOrEqual((claimMs / 2) * 1.25);
        if (seen.position <= 1) expect(pauseMs).toBeLessThanOrEqual(seen.freeInMs + 1);
      }
    }),
  );
});

test("without notifications, a waiter's polling backs off and resets when its queue position changes", async () => {
  const place = fc.integer({ min: 1, max: 51 });
  await fc.assert(
    fc.property(
      clocks,
      claims,
      fc.boolean(),
      place,
      fc.nat({ max: 20 }),
      (clock, claimMs, eager, position, times) => {
        const freeInMs = Number.POSITIVE_INFINITY;
        const pace = scheduleWithoutNotifications(clock, claimMs, eager);
        const pauses = Array.from({ length: times + 2 }, () =>
          pace.next({ position: position + 1, freeInMs }),
        );
        const [first = 0, second = 0] = pauses;
        expect(pauses).toEqual([...pauses].sort((a, b) => a - b));
        expect(second > first || second >= (claimMs / 2) * 0.75).toBe(true);
        const fresh = scheduleWithoutNotifications(clock, claimMs, eager).next({ position, freeInMs });
        expect(pace.next({ position, freeInMs })).toBe(fresh);
      },
    ),
  );
});

test("after subscribing, a waiter polls within claimMs, and sooner if it's closer to the front", async () => {
  const deaf = fc.double({ min: 0, max: 1e6, noNaN: true });
  await fc.assert(
    fc.property(claims, whole, deaf, (claimMs, position, deafMs) => {
      const pauseMs = catchUpPollDelayMs(claimMs, position, deafMs);
      expect(pauseMs).toBeGreaterThanOrEqual(0);
      expect(pauseMs).toBeLessThan(claimMs);
      expect(catchUpPollDelayMs(claimMs, 1, deafMs)).toBe(0);
      expect(catchUpPollDelayMs(claimMs, position + 1, deafMs)).toBeGreaterThanOrEqual(pauseMs);
      // The waiter may have reached the front before its stream opened.
      if (position <= deafMs / 10) expect(pauseMs).toBeLessThanOrEqual(Math.max(claimMs / 2 - deafMs, 0));
    }),
  );
});
