import { afterEach, expect, it, vi } from "vitest";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { DAY_MS, HOUR_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { cronClient, startRun } from "../client-helpers.ts";
import { createBilling } from "./billing.ts";

afterEach(() => void vi.restoreAllMocks());

onEveryEngine("oncePer", (f) => {
  /** A delivery for this hour of an earlier day, under a schedule that's due then. */
  function deliveryAt(job: string, hour: number, daysAgo = 1) {
    const occurrence = new Date((Math.floor(Date.now() / DAY_MS) - daysAgo) * DAY_MS + hour * HOUR_MS);
    const waits = { overlap: "queue", whenRunning: "wait" } as const;
    return {
      job,
      occurrence,
      schedule: `0 ${hour} * * *`,
      timeZone: "UTC",
      oncePer: "day",
      ...waits,
    } as const;
  }

  it.each([false, true])("runs once if three schedules race (an earlier run: %s)", async (hasRun) => {
    const [job, billing] = [f.name(), createBilling()];
    if (hasRun) await cronClient(f).cron.run(deliveryAt(job, 2, 2), () => {});
    const outcomes = await Promise.all(
      [2, 4, 6].map((hour) => cronClient(f).cron.run(deliveryAt(job, hour), billing.work)),
    );
    expect(billing.charged()).toBe("abc");
    expect(new Set(outcomes.map(({ occurrence }) => occurrence)).size).toBe(1);
    const history = await cronClient(f).cron.history(job);
    expect(history.filter(({ state }) => state !== "skipped")).toHaveLength(hasRun ? 2 : 1);
  });

  it("runs once if two schedules both waited for an extra run", async () => {
    const [job, billing, { cron }] = [f.name(), createBilling(), cronClient(f)];
    await cron.run(deliveryAt(job, 2, 2), () => {});
    const extraRun = await startRun(cron, { job, occurrence: "extra run: test" });
    const clients = [4, 2].map((hour) => ({ hour, ...cronClient(f) }));
    const outcomes: Promise<unknown>[] = [];
    for (const { hour, cron, events } of clients) {
      outcomes.push(cron.run(deliveryAt(job, hour), billing.work));
      await vi.waitFor(() => expect(events.map(({ type }) => type)).toContain("contended"));
    }
    extraRun.end();
    await Promise.all([extraRun.outcome, ...outcomes]);
    expect(billing.charged()).toBe("abc");
  });

  it("costs a run one more request", async () => {
    const [job, { cron }] = [f.name(), cronClient(f)];
    for (const daysAgo of [3, 2]) await cron.run(deliveryAt(job, 2, daysAgo), () => {});
    const fetchSpy = vi.spyOn(globalThis, "fetch");
    await cronClient(f).cron.run(deliveryAt(job, 2), () => {});
    expect(fetchSpy).toHaveBeenCalledTimes(3);
  });

  it.each([
    ["Redis", () => cronClient(f).cron],
    ["the memory store", () => createCron({ store: memoryStore() })],
  ])("gives a recovery the result without adding to the history, on %s", async (_, connect) => {
    const [job, cron, result] = [f.name(), connect(), { at: new Date(0) }];
    await cron.run(deliveryAt(job, 2), () => result);
    const recovery = { ...deliveryAt(job, 2), occurrence: deliveryAt(job, 9).occurrence };
    expect(await cron.run(recovery, () => {})).toMatchObject({
      outcome: "skipped",
      why: "succeeded",
      result,
    });
    expect(await cron.history(job)).toHaveLength(1);
  });
});
