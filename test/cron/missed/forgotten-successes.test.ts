import { expect, it } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { type CronRunOptions, createCron, type MissedOptions } from "../../../packages/sdk/cron/index.ts";
import { DAY_MS, HOUR_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";

const START = Date.parse("2027-01-04T00:00:00Z");
const HOURLY = { schedule: "0 * * * *", timeZone: "UTC" };

/** Runs a job every hour except in `gaps`. Returns a function that lists the missed hours. */
async function runHourly(
  hours: number,
  gaps: number[],
  optionsAt: (hour: number) => Partial<CronRunOptions>,
) {
  const clock = manualClock(START);
  const cron = createCron({ store: memoryStore({ clock }), clock });
  for (let hour = 0; hour < hours; hour++) {
    if (!gaps.includes(hour)) await cron.run({ job: "etl", ...HOURLY, ...optionsAt(hour) }, () => {});
    await clock.advance(HOUR_MS);
  }
  return async (sinceHour: number, options: Partial<MissedOptions> = {}) => {
    const since = new Date(START + sinceHour * HOUR_MS);
    const missed = await cron.missed("etl", { ...HOURLY, since, ...options });
    return missed.map(({ scheduledAt }) => (+scheduledAt - START) / HOUR_MS);
  };
}

it("lists a recent gap, but not the successes whose records have expired", async () => {
  const missedSince = await runHourly(336, [326], () => ({}));
  expect(await missedSince(0)).toEqual([326]);
});

it("omits forgotten successes if IDs identify the runs, even after a backfill by time", async () => {
  const missedSince = await runHourly(300, [290], (hour) => (hour === 5 ? {} : { occurrence: `m${hour}` }));
  expect(await missedSince(0, { keepForMs: 30 * DAY_MS })).toEqual([290]);
});

it("omits forgotten successes if one older record was kept for longer", async () => {
  const missedSince = await runHourly(336, [], (hour) => (hour === 5 ? { keepForMs: 30 * DAY_MS } : {}));
  expect(await missedSince(0)).toEqual([]);
});

it("omits forgotten successes if the job keeps its records for less time than the caller says", async () => {
  const missedSince = await runHourly(336, [], () => ({ keepForMs: HOUR_MS }));
  expect(await missedSince(0, { keepForMs: 30 * DAY_MS })).toEqual([]);
});

it("lists a gap that's older than the history but within keepForMs, even if since is in that gap", async () => {
  const keepForMs = 30 * DAY_MS;
  const missedSince = await runHourly(336, [20, 21, 22], () => ({ keepForMs }));
  expect(await missedSince(21, { keepForMs })).toEqual([21, 22]);
});

it("rejects instead of returning an empty list if a job has no history to judge by", async () => {
  const clock = manualClock(Date.parse("2027-01-20T00:00:00Z"));
  const cron = createCron({ store: memoryStore({ clock }), clock });
  const options = { schedule: "0 0 1 * *", since: new Date("2027-01-01T00:00:00Z") };
  await expect(cron.missed("etl", options)).rejects.toMatchObject({ code: "invalid-argument" });
  expect(await cron.missed("etl", { ...options, keepForMs: 60 * DAY_MS })).toMatchObject([
    { state: "never" },
  ]);
});
