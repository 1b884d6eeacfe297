import { expect, it, vi } from "vitest";
import { HOUR_MS, MINUTE_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { sleepUntil } from "../cron/schedule/virtual-time-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";
import { useNewNamespace } from "./recipe-helpers.ts";

const loadSample = (edits: Record<string, string> = {}) =>
  loadRecipe("cron-node-takeover", {
    runs: "once",
    call: undefined,
    edits: { "// Your job goes here.": "await work();", ...edits },
  });
// Limiting the renewals and polls keeps hours of virtual time fast.
const fewRequests = { "occurrence: date": "occurrence: date, maxRequests: 500" };
const samples = {
  printed: await loadSample(),
  "6 hours": await loadSample(fewRequests),
  "24 hours": await loadSample({ ...fewRequests, "6 * 3_600_000": "24 * 3_600_000" }),
};

onEveryEngine("the node-cron guide's takeover", (f) => {
  useNewNamespace(f);

  /** Fires one tick on each instance, each slightly later than the last, and returns their sorted outcomes. */
  async function fire(instances: number, work: () => Promise<void>, sample = samples.printed) {
    const date = new Date();
    const outcomes: Promise<string>[] = [];
    const schedule = (_: string, tick: (context: object) => Promise<{ outcome: string }>) =>
      outcomes.push(
        tick({ date }).then(
          ({ outcome }) => outcome,
          () => "rejected",
        ),
      );
    for (let i = 0; i < instances; i++) {
      await sample({ modules: { "node-cron": { schedule } }, globals: { work } });
      await sleepUntil(Date.now() + 100);
    }
    return (await Promise.all(outcomes)).sort();
  }

  it.each([
    { minutes: 70, limit: "6 hours" },
    { minutes: 6 * 60 - 1, limit: "6 hours" },
    { minutes: 24 * 60 - 1, limit: "24 hours" },
  ] as const)("runs a $minutes-minute job once if the limit is $limit", async ({ minutes, limit }) => {
    const work = vi.fn(() => sleepUntil(Date.now() + minutes * MINUTE_MS));
    const outcomes = await fire(2, work, samples[limit]);
    expect(work).toHaveBeenCalledOnce();
    expect(outcomes).toEqual(["ran", "waited"]);
  });

  it("finishes on a second instance if the first fails after two hours", async () => {
    const work = vi.fn(() => sleepUntil(Date.now() + 2 * HOUR_MS));
    work.mockImplementationOnce(async () => {
      await sleepUntil(Date.now() + 2 * HOUR_MS);
      throw new Error("mail is down");
    });
    expect(await fire(3, work, samples["6 hours"])).toEqual(["ran", "rejected", "waited"]);
    expect(work).toHaveBeenCalledTimes(2);
  });

  it("is scheduled for a time that exists on the day the clocks go forward", async () => {
    const schedule = vi.fn();
    await samples.printed({ modules: { "node-cron": { schedule } }, globals: {} });
    const [expression, , { timezone: timeZone }] = schedule.mock.calls[0] ?? [];
    const clock = new Intl.DateTimeFormat("en-US", { timeZone, hour: "numeric", hourCycle: "h23" });
    const hours = Array.from({ length: 23 }, (_, i) => Number(clock.format(Date.UTC(2027, 2, 27, 23 + i))));
    expect(hours).not.toContain(2);
    expect(hours).toContain(Number(expression.split(" ")[1]));
  });

  it("runs on only two of eight instances if the job keeps failing", async () => {
    const work = vi.fn(async () => {
      await sleepUntil(Date.now() + 5000);
      throw new Error("mail is down");
    });
    await fire(8, work);
    expect(work).toHaveBeenCalledTimes(2);
  });
});
