import { expect, it, onTestFinished, vi } from "vitest";
import { systemClock } from "../../../packages/sdk/core/clock.ts";
import { PROPERTY_SEED } from "../property-seed.ts";
import { startVirtualTime } from "./fake-timers.ts";

function firstBytes(seed?: number): number[] {
  const stop = startVirtualTime(seed);
  try {
    return [...systemClock.randomBytes(22)];
  } finally {
    stop();
  }
}

it("systemClock.randomBytes returns the same bytes each time virtual time starts", () => {
  expect(firstBytes()).toEqual(firstBytes());
});

it("the bytes depend on the seed, which defaults to HOLDFAST_PROPERTY_SEED", () => {
  expect(firstBytes()).toEqual(firstBytes(PROPERTY_SEED));
  expect(firstBytes()).not.toEqual(firstBytes(PROPERTY_SEED + 1));
});

it("the monotonic clock doesn't go backward when virtual time starts", () => {
  const realNow = systemClock.now();
  const stop = startVirtualTime();
  const virtualNow = systemClock.now();
  stop();
  expect(virtualNow).toBeGreaterThan(realNow);
});

it("the monotonic clock moves ahead and the date starts over when virtual time starts again", () => {
  const stop = startVirtualTime();
  const startDate = Date.now();
  vi.advanceTimersByTime(60_000);
  const earlierNow = systemClock.now();
  stop();
  onTestFinished(startVirtualTime());
  expect(systemClock.now()).toBeGreaterThan(earlierNow);
  expect(Date.now()).toBe(startDate);
});

it.each([0, 60_000])(
  "the monotonic clock doesn't go backward when timers are cleared after the date moved by %i ms",
  (ms) => {
    onTestFinished(startVirtualTime());
    vi.setSystemTime(Date.now() + ms);
    setTimeout(() => {}, 1000);
    const before = systemClock.now();
    vi.clearAllTimers();
    expect([systemClock.now(), vi.getTimerCount()]).toEqual([before, 0]);
  },
);

it("a timer's promises and setImmediate callbacks run before the next timer, even if both are due together", async () => {
  onTestFinished(startVirtualTime());
  const order: string[] = [];
  setTimeout(() => {
    setImmediate(() => order.push("immediate"));
    void Promise.resolve().then(() => order.push("promise"));
  }, 1000);
  await new Promise((resolve) => setTimeout(() => resolve(order.push("next timer")), 1000));
  expect(order).toEqual(["promise", "immediate", "next timer"]);
});

it("time doesn't advance by itself while a test advances it, and resumes afterward", async () => {
  onTestFinished(startVirtualTime());
  const startedAt = Date.now();
  const later = new Promise((resolve) => setTimeout(resolve, 60_000));
  for (let ms = 1; ms <= 10; ms++) setTimeout(() => {}, ms);
  await vi.advanceTimersByTimeAsync(1000);
  expect(Date.now() - startedAt).toBe(1000);
  await later;
  expect(Date.now() - startedAt).toBe(60_000);
});
