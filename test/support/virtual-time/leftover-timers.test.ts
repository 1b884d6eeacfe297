import { expect, it } from "vitest";
import { sleep, systemClock } from "../../../packages/sdk/core/clock.ts";
import { dropLeftoverTimers } from "./leftover-timers.ts";

it("an SDK timer fires only if it was set after leftover timers were dropped", async () => {
  const fired: string[] = [];
  systemClock.setTimeout(() => fired.push("before"), 1);
  dropLeftoverTimers();
  systemClock.setTimeout(() => fired.push("after"), 1);
  await sleep(systemClock, 1);
  expect(fired).toEqual(["after"]);
});
