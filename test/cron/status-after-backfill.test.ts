import { expect, it } from "vitest";
import { manualClock } from "../../packages/dev/testing/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { DAY_MS, HOUR_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { throwing } from "./client-helpers.ts";

const TONIGHT = new Date("2027-01-04T02:00:00Z");
const FAILED = { state: "failed", occurrence: TONIGHT.toISOString(), error: "Error: the provider is down" };

function nightlyJob(stepMs: number) {
  const clock = manualClock(+TONIGHT);
  const cron = createCron({ store: memoryStore({ clock }), clock });
  const job = { job: "billing", schedule: "0 2 * * *", timeZone: "UTC", throwOnFailure: false };
  async function run(nightsAgo: number, work: () => void = () => {}, force = false) {
    await cron.run({ ...job, force, occurrence: new Date(+TONIGHT - nightsAgo * DAY_MS) }, work);
    await clock.advance(stepMs);
  }
  return { run, status: async () => (await cron.status()).jobs[0] };
}

async function failTonight(stepMs: number) {
  const job = nightlyJob(stepMs);
  await job.run(0, throwing("the provider is down"));
  return job;
}

it.each([
  ["at once", 1000, 1],
  ["an hour later", HOUR_MS, 1],
  ["for 20 nights", 60_000, 20],
])("names the failed occurrence and its error after a backfill %s", async (_, stepMs, nights) => {
  const { run, status } = await failTonight(stepMs);
  for (let night = 1; night <= nights; night++) await run(night);
  expect(await status()).toMatchObject(FAILED);
  await run(0);
  expect(await status()).toMatchObject({ ...FAILED, state: "succeeded", error: null });
});

it("doesn't pair the failed occurrence with a failed backfill's error", async () => {
  const { run, status } = await failTonight(HOUR_MS);
  await run(1, throwing("no data"));
  expect(await status()).toMatchObject(FAILED);
});

it.each([
  ["tonight's run", "an earlier night", 0, [1]],
  ["tonight's run", "20 nights", 0, Array.from({ length: 20 }, (_, i) => i + 1)],
  ["an old run", "an earlier night", 2, [3]],
  ["an old run", "a later night", 2, [1]],
])("names a failed forced rerun of %s after a backfill of %s", async (_, __, forced, backfilled) => {
  const { run, status } = nightlyJob(1000);
  await run(forced);
  await run(0);
  await run(forced, throwing("the provider is down"), true);
  for (const night of backfilled) await run(night);
  // A skipped duplicate does no work, so it doesn't resolve the failure either.
  if (forced !== 0) await run(0);
  const occurrence = new Date(+TONIGHT - forced * DAY_MS).toISOString();
  expect(await status()).toMatchObject({ ...FAILED, occurrence });
  await run(forced);
  expect(await status()).toMatchObject({ state: "succeeded", occurrence, error: null });
});

it("clears a failed forced rerun once the next scheduled run succeeds", async () => {
  const { run, status } = nightlyJob(1000);
  await run(1);
  await run(1, throwing("the provider is down"), true);
  await run(0);
  await run(2);
  expect(await status()).toMatchObject({ state: "succeeded", error: null });
});
