import { expect, it, vi } from "vitest";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { DAY_MS, HOUR_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { throwing } from "../cron/client-helpers.ts";
import { sleepUntil } from "../cron/schedule/virtual-time-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";
import { useNewNamespace } from "./recipe-helpers.ts";

const EVERY_HALF_HOUR = "*/30 * * * *";
const INTERVAL_MS = HOUR_MS / 2;

const statusSample = await loadRecipe("cron-status", { runs: "once", call: undefined });

onEveryEngine("the cron guide's monitoring calls", (f) => {
  useNewNamespace(f);

  async function printedBy(sample: typeof statusSample): Promise<unknown[][]> {
    const log = vi.fn();
    await sample({ modules: {}, globals: { console: { log } } });
    return log.mock.calls;
  }

  /** Runs the job successfully for eight days, which is longer than both its retention and its history. */
  async function runForEightDays(occurrenceOf: (time: number) => Date | string): Promise<void> {
    const cron = createCron();
    const start = Math.ceil(Date.now() / HOUR_MS) * HOUR_MS;
    for (let time = start; time <= start + 8 * DAY_MS; time += INTERVAL_MS) {
      await sleepUntil(time);
      await cron.run({ job: "backup", schedule: EVERY_HALF_HOUR, occurrence: occurrenceOf(time) }, () => {});
    }
    await sleepUntil(Date.now() + INTERVAL_MS / 2);
  }
  function missedIn(lookbackMs: number) {
    const since = new Date(Date.now() - lookbackMs);
    return createCron().missed("backup", { schedule: EVERY_HALF_HOUR, timeZone: "UTC", since });
  }

  it("list every failed job if the jobs fill more than one page", async () => {
    const cron = createCron();
    const jobs = Array.from({ length: 150 }, (_, tenant) => `digest:${tenant}`);
    for (const job of jobs) await cron.run({ job, occurrence: "1", throwOnFailure: false }, throwing("down"));
    const failed = (await printedBy(statusSample)).filter(([, state]) => state === "failed");
    expect(failed.map(([job]) => job).sort()).toEqual(jobs.sort());
  });

  it("don't report a success as missed, even if it's more than 7 days old", async () => {
    await runForEightDays((time) => new Date(time));
    expect(await missedIn(7 * DAY_MS)).toEqual([]);
    expect(await missedIn(7 * DAY_MS + INTERVAL_MS)).toEqual([]);
  });

  it("don't report a success with an ID as missed, even if it's older than the last 200 deliveries", async () => {
    await runForEightDays((time) => `message-${time}`);
    expect(await missedIn(200 * INTERVAL_MS)).toEqual([]);
    expect(await missedIn(201 * INTERVAL_MS)).toEqual([]);
  });
});
