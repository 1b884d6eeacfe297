import { expect, it } from "vitest";
import { systemClock } from "../../../packages/sdk/core/clock.ts";
import { startVirtualTime } from "./fake-timers.ts";

function firstBytes(): number[] {
  const stop = startVirtualTime();
  try {
    return [...systemClock.randomBytes(22)];
  } finally {
    stop();
  }
}

it("systemClock.randomBytes returns the same bytes each time virtual time starts", () => {
  expect(firstBytes()).toEqual(firstBytes());
});
