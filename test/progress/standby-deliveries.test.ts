import { expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { cronClient, startRun } from "../cron/client-helpers.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { Link } from "./link.ts";

onEveryEngine('a delivery with whenRunning: "wait"', (f) => {
  function connect(latencyMs: number) {
    const link = new Link(() => latencyMs);
    return {
      link,
      cron: createCron({ store: link.wrapStore(restStore({ url: f.gateway.url, token: TOKEN })) }),
    };
  }
  const standbyOptions = (job: string) => ({ job, occurrence: "second", whenRunning: "wait" }) as const;

  it.each([0, 1, 2])(
    "gets the occurrence done if its first %i runs fail immediately",
    async (failureCount) => {
      for (const latenciesMs of [
        [10, 15, 20],
        [20, 21, 22],
        [20, 25, 50],
      ]) {
        const job = f.name();
        await cronClient(f).cron.run({ job, occurrence: "first" }, () => {});
        let runCount = 0;
        const work = () => {
          if (++runCount <= failureCount) throw new Error("connection reset");
        };
        await Promise.allSettled(latenciesMs.map((ms) => connect(ms).cron.run(standbyOptions(job), work)));
        expect(runCount, String(latenciesMs)).toBe(failureCount + 1);
      }
    },
  );

  it("is skipped instead of queuing if a third occurrence gets the lock that was just released", async () => {
    const [job, work] = [f.name(), vi.fn()];
    const other = cronClient(f).cron;
    const first = await startRun(other, { job, occurrence: "first" });
    const { link, cron } = connect(100);
    let third: ReturnType<typeof startRun> | undefined;
    // The first request finds the lock busy, and the second finds no holder.
    link.onExecuted = (requestNumber) => {
      if (requestNumber === 1) first.end();
      if (requestNumber === 2) third = startRun(other, { job, occurrence: "third" });
    };
    const startedAt = Date.now();
    expect(await cron.run({ ...standbyOptions(job), waitMs: 60_000 }, work)).toMatchObject({
      why: "overlap",
    });
    expect(Date.now() - startedAt).toBeLessThan(5000);
    expect(work).not.toHaveBeenCalled();
    (await third)?.end();
    expect(await (await third)?.outcome).toMatchObject({ outcome: "ran" });
  });
});
