import { afterEach, expect, it, vi } from "vitest";

// The module captures the platform's clocks on load, and another test may have loaded it while they were mocked.
vi.resetModules();
const { elapsedMs, foregroundTimer, instant, systemClock } = await import("./clock.ts");

const MONTH_MS = 31 * 86_400_000;

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it("elapsedMs ignores a time jump if a test mocks only Date", () => {
  const before = instant(systemClock);
  vi.useFakeTimers({ toFake: ["Date"] });
  vi.setSystemTime(Date.now() + MONTH_MS);
  expect(elapsedMs(systemClock, before)).toBeLessThan(MONTH_MS / 2);
  vi.useRealTimers();
  const { now } = Date;
  vi.spyOn(Date, "now").mockImplementation(() => now() + MONTH_MS);
  expect(elapsedMs(systemClock, before)).toBeLessThan(MONTH_MS / 2);
});

it("elapsedMs follows the mocked time if a test fakes all clocks", () => {
  vi.useFakeTimers();
  const before = instant(systemClock);
  vi.setSystemTime(Date.now() + MONTH_MS);
  expect(elapsedMs(systemClock, before)).toBe(MONTH_MS);
});

it("foregroundTimer rounds delays up and clamps them to the range that setTimeout supports", () => {
  const setTimer = vi.fn();
  const clock = { ...systemClock, setTimeout: (_: () => void, ms: number) => setTimer(ms) };
  for (const ms of [-5, 0.2, Number.POSITIVE_INFINITY]) foregroundTimer(clock, () => {}, ms);
  expect(setTimer.mock.calls).toEqual([[0], [1], [2_147_483_647]]);
});
