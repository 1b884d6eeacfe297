import { beforeEach, expect, vi } from "vitest";
import {
  type LockedIfPossibleOptions,
  type Locks,
  lockedIfPossible,
} from "../../../packages/sdk/core/index.ts";

export const ALWAYS = { times: Number.POSITIVE_INFINITY };
export const QUOTA_ERROR = "ERR max requests limit exceeded. Limit: 500000, Usage: 500000";
const RATE_LIMITED =
  "Your database has been temporarily rate-limited, please contact support for further details.";
/** Both forms of the error from a database that Upstash has stopped. */
export const RATE_LIMITED_ERRORS = [RATE_LIMITED, `ERR ${RATE_LIMITED}`] as const;

export function captureWarnings(): void {
  beforeEach(() => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    return () => warn.mockRestore();
  });
}

/** Returns `locked`, `unlocked`, or the error code, after checking that the callback ran once or not at all. */
export async function outcomeOf(
  locks: Pick<Locks, "request">,
  name: string,
  options: LockedIfPossibleOptions = {},
): Promise<string> {
  const callback = vi.fn((lease: unknown) => (lease ? "locked" : "unlocked"));
  const outcome = await lockedIfPossible(locks, name, options, callback).catch(
    (error) => error.code as string,
  );
  expect(callback).toHaveBeenCalledTimes(outcome === "locked" || outcome === "unlocked" ? 1 : 0);
  return outcome;
}
