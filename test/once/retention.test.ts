import { expect, it, vi } from "vitest";
import type { OnceOptions } from "../../packages/sdk/once/index.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { inBothRequestModes } from "./request-mode-helpers.ts";

const DAY_MS = 86_400_000;

const succeed = () => "done";
const redirect = () => Promise.reject(new Response(null, { status: 303, headers: { location: "/done" } }));

inBothRequestModes("how long once() keeps an outcome", (connect, f) => {
  it.each<[string, () => unknown, OnceOptions, number]>([
    ["a result for 24 hours by default", succeed, {}, DAY_MS],
    ["a result for keepForMs", succeed, { keepForMs: 2 * DAY_MS }, 2 * DAY_MS],
    [
      "a result for as long as a keepForMs function says",
      succeed,
      { keepForMs: () => 2 * DAY_MS },
      2 * DAY_MS,
    ],
    [
      "a result for 24 hours if the keepForMs function fails",
      succeed,
      { keepForMs: () => Number.NaN },
      DAY_MS,
    ],
    [
      "a success for 24 hours if its result is too large",
      () => "x".repeat(200),
      { maxResultLength: 100 },
      DAY_MS,
    ],
    ["a thrown redirect for keepForMs", redirect, { keepForMs: 2 * DAY_MS }, 2 * DAY_MS],
    [
      "a thrown redirect for 24 hours if keepForMs is a function",
      redirect,
      { keepForMs: () => 5000 },
      DAY_MS,
    ],
  ])("keeps %s, and only then runs again", async (_, work, options, keptMs) => {
    const [key, fn] = [f.name(), vi.fn(work)];
    const runCounts: number[] = [];
    for (const delayMs of [0, keptMs - 1000, 2000]) {
      await sleep(delayMs);
      await Promise.allSettled([connect()(key, fn, options)]);
      runCounts.push(fn.mock.calls.length);
    }
    expect(runCounts).toEqual([1, 1, 2]);
  });

  it("keeps a failed attempt's record for 24 hours if keepForMs is a function", async () => {
    const [key, once] = [f.name(), connect()];
    await expect(
      once(key, () => Promise.reject(new Error("declined")), { keepForMs: () => 5000 }),
    ).rejects.toThrow("declined");
    await sleep(DAY_MS - 1000);
    expect(await once(key, ({ attempt }) => attempt)).toMatchObject({ result: 2 });
  });

  it.each<[string, () => unknown]>([
    ["a thrown redirect", redirect],
    ["a success whose result was too large", () => "x".repeat(200)],
  ])("forget() with onlyIf keeps %s, because there's no result to check", async (_, work) => {
    const [key, once] = [f.name(), connect()];
    await Promise.allSettled([once(key, work, { maxResultLength: 100 })]);
    expect(await once.forget(key, { onlyIf: () => true })).toBe(false);
    expect(await once.peek(key)).toMatchObject({ state: "remembered" });
    expect(await once.forget(key)).toBe(true);
  });
});
