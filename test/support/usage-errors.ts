import { expect } from "vitest";
import { type FaultyFetch, faultyFetch } from "../../packages/dev/testing/index.ts";
import { type Clock, systemClock } from "../../packages/sdk/core/index.ts";

/** A fetch that must not be called. */
export function forbiddenFetch(): FaultyFetch {
  return faultyFetch(async () => new Response("{}", { status: 500 }));
}

const mistake = (text: RegExp) => ({
  name: "HoldfastError",
  code: "invalid-argument",
  message: expect.stringMatching(text),
});

/** Asserts that the call returns a promise that rejects with a usage error matching `text`. */
export async function expectMistake(call: () => Promise<unknown>, text: RegExp, what = ""): Promise<void> {
  let promise: Promise<unknown> | undefined;
  const make = () => {
    promise = call();
  };
  expect.soft(make, `${what} threw synchronously instead of rejecting`).not.toThrow();
  await expect.soft(promise, what).rejects.toMatchObject(mistake(text));
}

/** Asserts that the call synchronously throws a usage error matching `text`. */
export function expectThrownMistake(call: () => unknown, text: RegExp): void {
  expect.soft(call).toThrow(expect.objectContaining(mistake(text)));
}

/**
 * A clock that postpones timers of 1.2 to 2 seconds, the polling interval for a latch with a count of 100, so only a
 * notification can end the wait.
 */
export function withoutPolls(): Clock {
  return {
    ...systemClock,
    setTimeout: (fn, ms) => systemClock.setTimeout(fn, ms >= 1200 && ms < 2000 ? 60_000 : ms),
  };
}
