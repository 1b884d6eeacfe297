import { describe, expect, it, vi } from "vitest";
import type { CronRunOptions } from "../../packages/sdk/cron/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { cronClient, startRun, throwing } from "./client-helpers.ts";

onEveryEngine("concurrent and duplicate cron deliveries", (f) => {
  const run = (options: CronRunOptions, fn: () => unknown = () => {}) => cronClient(f).cron.run(options, fn);

  it.each([
    ["has succeeded", () => {}],
    ["has used all its attempts", throwing("broken")],
  ])("a duplicate of an occurrence that %s doesn't block a new occurrence", async (_, fn) => {
    const options = { job: f.name(), occurrence: "old", attempts: 1, throwOnFailure: false };
    await run(options, fn);
    const duplicate = cronClient(f);
    const [, fresh] = await Promise.all([
      duplicate.cron.run(options, fn),
      run({ ...options, occurrence: "new" }),
    ]);
    expect(fresh.outcome).toBe("ran");
    expect(duplicate.events.map(({ type }) => type)).toEqual(["run-skipped"]);
  });

  describe("with overlap: queue and lockAtLeastForMs", () => {
    const terms = { overlap: "queue", whenRunning: "wait", lockAtLeastForMs: 1000 } as const;

    it.each([0, 1500])(
      "runs one of two deliveries that arrive 300 ms apart with different IDs, if the job takes %i ms",
      async (ms) => {
        const job = f.name();
        const fn = vi.fn(() => sleep(ms));
        const deliver = (laterMs: number) =>
          sleep(laterMs).then(() => run({ job, occurrence: `tick+${laterMs}`, ...terms }, fn));
        const outcomes = await Promise.all([0, 300].map(deliver));
        expect(outcomes).toMatchObject([{ outcome: "ran" }, { why: "too-soon" }]);
        expect(fn).toHaveBeenCalledOnce();
      },
    );

    it("runs one delivery per lockAtLeastForMs interval when deliveries queue behind a long run", async () => {
      const job = f.name();
      const long = await startRun(cronClient(f).cron, { job, occurrence: "long", ...terms });
      const deliver = (laterMs: number) =>
        sleep(laterMs).then(() => run({ job, occurrence: `at-${laterMs}`, ...terms }));
      const outcomes = Promise.all([1200, 1500, 2700, 3000].map(deliver));
      await sleep(3500);
      long.end();
      expect((await outcomes).map(({ outcome }) => outcome)).toEqual(["ran", "skipped", "ran", "skipped"]);
    });
  });

  it("a duplicate gets the stored result with its Date, Map, and BigInt values intact", async () => {
    const options = { job: f.name(), occurrence: "a" };
    const result = { at: new Date(0), sent: new Map([["ann", 1n]]) };
    await run(options, () => result);
    expect(await run(options)).toMatchObject({ why: "succeeded", result });
  });

  it("a job that throws a redirect Response is recorded as succeeded", async () => {
    const options = { job: f.name(), occurrence: "a" };
    const redirect = Response.redirect("https://example.com/done");
    await expect(run(options, () => Promise.reject(redirect))).rejects.toBe(redirect);
    expect(await run(options)).toMatchObject({ why: "succeeded" });
  });
});
