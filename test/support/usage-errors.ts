import { expect } from "vitest";
import { type FaultyFetch, faultyFetch } from "../../packages/dev/testing/index.ts";
import { type Clock, systemClock } from "../../packages/sdk/core/index.ts";

/** A fetch that must not be called. */
export function forbiddenFetch(): FaultyFetch {
  return faultyFetch(async () => new Response("{}", { status: 500 }));
}

const usageError = (pattern: RegExp) => ({
  name: "HoldfastError",
  code: "invalid-argument",
  message: expect.stringMatching(pattern),
});

/** Asserts that the call returns a promise that rejects with a usage error matching `pattern`. */
export async function expectUsageRejection(
  call: () => Promise<unknown>,
  pattern: RegExp,
  label = "",
): Promise<void> {
  let promise: Promise<unknown> | undefined;
  const invoke = () => {
    promise = call();
  };
  expect.soft(invoke, `${label} threw synchronously instead of rejecting`).not.toThrow();
  await expect.soft(promise, label).rejects.toMatchObject(usageError(pattern));
}

/** Asserts that the call synchronously throws a usage error matching `pattern`. */
export function expectUsageThrow(call: () => unknown, pattern: RegExp): void {
  expect.soft(call).toThrow(expect.objectContaining(usageError(pattern)));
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
