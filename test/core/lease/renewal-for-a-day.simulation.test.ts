import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { DAY_MS } from "../../../packages/sdk/core/argument-limits.ts";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { startVirtualTime } from "../../support/virtual-time/fake-timers.ts";

it("P8 renewal by default ends a day after the holder last extended the lease, but a leadership has no limit", async ({
  onTestFinished,
}) => {
  onTestFinished(startVirtualTime());
  const locks = createLocks({ store: memoryStore() });
  const [forgotten, extended] = [await locks.acquire("forgotten"), await locks.acquire("extended")];
  const leadership = await locks.election("leader").campaign();
  await sleep(DAY_MS - 60_000);
  expect(await extended.extend(120_000)).toBeGreaterThan(100_000);
  await sleep(600_000);
  expect(forgotten.signal.reason).toMatchObject({ reason: "max-hold" });
  expect([await extended.release(), await leadership.resign()]).toEqual(["released", "released"]);
});
