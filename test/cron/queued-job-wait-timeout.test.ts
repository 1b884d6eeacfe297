import { expect, it } from "vitest";
import { systemClock } from "../../packages/sdk/core/clock.ts";
import type { Clock } from "../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { cronClient, startRun } from "./client-helpers.ts";

/** Node's timers count from the start of the event loop iteration, so they can fire early. */
const earlyTimers: Clock = {
  ...systemClock,
  setTimeout: (fire, ms) => systemClock.setTimeout(fire, Math.max(ms - 3, 0)),
};

onEveryEngine("a queued job with a short waitMs", (f) => {
  it("is skipped as an overlap, without a store error, if the wait timer fires early", async () => {
    const job = f.name();
    const first = await startRun(cronClient(f).cron, { job, occurrence: "a" });
    const { cron, network } = cronClient(f, { clock: earlyTimers });
    network.fail({ action: "delay-reply", delayMs: 10, times: Number.POSITIVE_INFINITY });
    const second = cron.run({ job, occurrence: "b", overlap: "queue", waitMs: 400 }, () => "ran");
    await expect(second).resolves.toMatchObject({ outcome: "skipped", why: "overlap" });
    first.end();
    await first.outcome;
  });
});
