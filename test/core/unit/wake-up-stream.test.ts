import { expect, it } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { instant, sleep } from "../../../packages/sdk/core/clock.ts";
import { createServerClock } from "../../../packages/sdk/core/queue/server-clock.ts";
import { WakeUpStream } from "../../../packages/sdk/core/queue/wake-up-stream.ts";

// test/properties/wake-up-messages.test.ts checks deadlines under arbitrary delays and clock faults.

it("WakeUpStream stays closed if its stream finishes opening after the last listener closed", async () => {
  const clock = manualClock();
  const late = sleep(clock, 500).then(() => ({ closed: Promise.resolve() }));
  const wakeUps = new WakeUpStream(clock, () => late, "channel");
  const { close } = wakeUps.listen("nonce");
  const opened = wakeUps.ready();
  close();
  await clock.advance(500);
  await opened;
  expect(wakeUps.open).toBe(false);
});

it("the server clock estimate follows the latest reply and never starts a lease in the future", () => {
  const clock = manualClock();
  const serverClock = createServerClock(clock);
  const startOf = (grantedAt: number) => serverClock.deadline(grantedAt, 2000)?.from.now;
  expect(startOf(5000)).toBeUndefined();
  serverClock.record(instant(clock), 70_000);
  clock.freeze(100);
  expect(startOf(999_000)).toBe(100);
  serverClock.record(instant(clock), 60_000);
  expect(startOf(60_000)).toBe(100);
});
