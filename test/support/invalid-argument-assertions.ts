import { expect } from "vitest";
import { type FaultyFetch, faultyFetch } from "../../packages/dev/testing/index.ts";
import { type Clock, systemClock } from "../../packages/sdk/core/index.ts";

/** A fetch that must not be called. */
export function forbiddenFetch(): FaultyFetch {
  return faultyFetch(async () => new Response("{}", { status: 500 }));
}

const usageErrorMatcher = (pattern: RegExp) => ({
  name: "HoldfastError",
  code: "invalid-argument",
  message: expect.stringMatching(pattern),
});

/** Asserts that the call returns a promise that rejects with a usage error matching `pattern`. */
export async function expectUsageRejection(
  invalidCall: () => Promise<unknown>,
  pattern: RegExp,
  label = "",
): Promise<void> {
  let promise: Promise<unknown> | undefined;
  const invoke = () => {
    promise = invalidCall();
  };
  expect.soft(invoke, `${label} threw synchronously instead of rejecting`).not.toThrow();
  await expect.soft(promise, label).rejects.toMatchObject(usageErrorMatcher(pattern));
}

/** Asserts that the call synchronously throws a usage error matching `pattern`. */
export function expectUsageThrow(invalidCall: () => unknown, pattern: RegExp): void {
  expect.soft(invalidCall).toThrow(expect.objectContaining(usageErrorMatcher(pattern)));
}

/**
 * A clock that postpones timers of 1.2 to 2 seconds, the polling interval for a latch with a count of 100, so only a
 * notification can end the wait.
 */
export function clockWithoutPolling(): Clock {
  return {
    ...systemClock,
    setTimeout: (fn, ms) => systemClock.setTimeout(fn, ms >= 1200 && ms < 2000 ? 60_000 : ms),
  };
}
