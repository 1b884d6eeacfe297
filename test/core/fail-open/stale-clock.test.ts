import { expect, it, onTestFinished } from "vitest";
import { type Clock, systemClock } from "../../../packages/sdk/core/clock.ts";
import { createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { captureWarnings, outcomeOf } from "./outage-and-outcome-helpers.ts";

captureWarnings();

const ROUND_TRIP_MS = 30;
const NEVER_MS = 3_600_000;
/** Around the time limits of both requests, and far beyond them. */
const DURATIONS_MS = [500, 1900, 1975, 1990, 2000, 2020, 2100, 2240, 2490, 3000, 4040, 4490, 25_000];

const platformClock = { ...systemClock };

/** `lockedIfPossible` reads the platform's clock, so replacing only the store's wouldn't test it. */
function replaceClock(clock: Partial<Clock>): void {
  Object.assign(systemClock, platformClock, clock);
  onTestFinished(() => void Object.assign(systemClock, platformClock));
}

/** A `fetch` that takes `delayMs`, and calls `onEnd` right before it responds or reports an abort. */
function slowFetch(delayMs: number, onEnd = () => {}): typeof fetch {
  return async (input, init) => {
    await new Promise((resolve) => {
      setTimeout(resolve, delayMs);
      init?.signal?.addEventListener("abort", () => setTimeout(resolve, 0));
    });
    onEnd();
    return fetch(input, init);
  };
}

/**
 * Simulates a deployed Worker that has just computed for `computedMs`. Overdue timers fire right away, each at the time it
 * was set for. The end of a request advances the clock by at most `stepMs`.
 */
function afterComputing(computedMs: number, stepMs: number, delayMs = ROUND_TRIP_MS): typeof fetch {
  let nowMs = Date.now() - computedMs;
  replaceClock({
    now: () => nowMs,
    wall: () => nowMs,
    setTimeout(fire, ms) {
      const dueMs = nowMs + ms;
      const fireOnTime = () => {
        nowMs = Math.max(nowMs, dueMs);
        fire();
      };
      return setTimeout(fireOnTime, Math.max(dueMs - Date.now(), 2));
    },
  });
  return slowFetch(delayMs, () => {
    nowMs = Math.max(nowMs, Math.min(nowMs + stepMs, Date.now()));
  });
}

/** Simulates a thread that's blocked for `blockedMs` after sending each of its first requests. */
function blockedWhileSending(blockedMs: number, times: number): typeof fetch {
  let skippedMs = 0;
  let left = times;
  const timers = new Map<unknown, { readonly dueMs: number; readonly fire: () => void }>();
  const now = () => performance.now() + skippedMs;
  const clearTimer = (handle: unknown) => {
    timers.delete(handle);
    platformClock.clearTimeout(handle);
  };
  replaceClock({
    now,
    clearTimeout: clearTimer,
    setTimeout(fire, ms) {
      const handle = setTimeout(() => timers.delete(handle) && fire(), ms);
      timers.set(handle, { dueMs: now() + ms, fire });
      return handle;
    },
  });
  const block = () => {
    skippedMs += blockedMs;
    for (const [handle, { dueMs, fire }] of [...timers])
      setTimeout(() => timers.delete(handle) && fire(), Math.max(dueMs - now(), 0));
  };
  return (input, init) => {
    if (left-- > 0) setTimeout(block, 1);
    return slowFetch(ROUND_TRIP_MS)(input, init);
  };
}

onEveryEngine("lockedIfPossible with a stale clock or a blocked thread", (f) => {
  async function outcomeOver(fetch: typeof globalThis.fetch, name: string, retries = 3): Promise<string> {
    const store = restStore({ url: f.gateway.url, token: TOKEN, fetch, retry: { retries } });
    const outcome = await outcomeOf(createLocks({ store }), name, { waitMs: 0, ttlMs: 10_000 });
    // Let background cancellations finish. Their timers would advance the next simulated clock.
    await sleep(60_000);
    return outcome;
  }
  const heldName = async () => (await f.client().locks.acquire(f.name(), { ttlMs: NEVER_MS })).name;

  it.each([
    ["immediately", Number.POSITIVE_INFINITY, 3],
    ["immediately, and the store doesn't retry", Number.POSITIVE_INFINITY, 0],
    ["in steps", 50, 3],
  ])(
    "reports a held lock as timeout, not an outage, if a Worker's stale clock catches up %s",
    async (_, stepMs, retries) => {
      const name = await heldName();
      for (const ms of DURATIONS_MS)
        expect(await outcomeOver(afterComputing(ms, stepMs), name, retries), `after ${ms} ms`).toBe(
          "timeout",
        );
    },
  );

  it("rejects in a Worker whose clock never catches up", async () => {
    expect(await outcomeOver(afterComputing(1e9, 50), f.name())).toBe("unavailable");
  });

  it("detects a real outage in a Worker with a stale clock", async () => {
    expect(await outcomeOver(afterComputing(25_000, 50, NEVER_MS), f.name())).toBe("unlocked");
  });

  it("reports a held lock as timeout, not an outage, after the thread was blocked", async () => {
    const name = await heldName();
    for (const ms of DURATIONS_MS)
      expect(await outcomeOver(blockedWhileSending(ms, 1), name), `after ${ms} ms`).toBe("timeout");
  });

  it("rejects if the thread is blocked during every request", async () => {
    const fetch = blockedWhileSending(3000, Number.POSITIVE_INFINITY);
    expect(await outcomeOver(fetch, f.name())).toBe("unavailable");
  });
});
