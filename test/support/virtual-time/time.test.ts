import { expect, it } from "vitest";
import { systemClock } from "../../../packages/sdk/core/clock.ts";
import { startVirtualTime } from "./time.ts";

function firstBytes(): number[] {
  const stop = startVirtualTime();
  try {
    return [...systemClock.randomBytes(22)];
  } finally {
    stop();
  }
}

it("the SDK's random bytes do not depend on the tests that ran before", () => {
  expect(firstBytes()).toEqual(firstBytes());
});
