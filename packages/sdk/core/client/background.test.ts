import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { countingClock } from "../test-clock.ts";
import { createBackground } from "./background.ts";

const warn = vi.spyOn(console, "warn");

beforeEach(() => {
  vi.useFakeTimers();
  warn.mockReset();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("reports work that a Worker has ended with its request, once, when another request works", async () => {
  vi.stubGlobal("WebSocketPair", class {});
  // Timers end with the request that set them.
  let request = 1;
  const clock = countingClock();
  const setTimer = (fn: () => void, ms: number) => {
    const owner = request;
    return clock.setTimeout(() => owner === request && fn(), ms);
  };
  const background = createBackground({ ...clock, setTimeout: setTimer }, undefined);
  const awaited = new Promise((resolve) => setTimeout(resolve, 10_000));
  background(awaited);
  await vi.advanceTimersByTimeAsync(9000);
  background(Promise.resolve());
  await vi.advanceTimersByTimeAsync(1000);
  expect(warn).not.toHaveBeenCalled();

  background(new Promise(() => {}));
  request++;
  await vi.advanceTimersByTimeAsync(5000);
  background(Promise.resolve());
  background(Promise.resolve());
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/ended before its work.*waitUntil/)]]);
  await vi.advanceTimersByTimeAsync(0);
  expect(clock.pending).toBe(0);
});

it("leaves the work to waitUntil, and sets no timer", () => {
  vi.stubGlobal("WebSocketPair", class {});
  const work = new Promise(() => {});
  const waitUntil = vi.fn();
  const clock = countingClock();
  createBackground(clock, waitUntil)(work);
  expect(waitUntil).toHaveBeenCalledOnce();
  expect(clock.pending).toBe(0);
});
