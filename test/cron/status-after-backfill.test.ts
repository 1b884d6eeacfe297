import { expect, it } from "vitest";
import { manualClock } from "../../packages/dev/testing/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { DAY_MS, HOUR_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { throwing } from "./client-helpers.ts";

const TONIGHT = new Date("2027-01-04T02:00:00Z");
const FAILED = { state: "failed", occurrence: TONIGHT.toISOString(), error: "Error: the provider is down" };

async function failTonight(stepMs: number) {
  const clock = manualClock(+TONIGHT);
  const cron = createCron({ store: memoryStore({ clock }), clock });
  const job = { job: "billing", schedule: "0 2 * * *", timeZone: "UTC", throwOnFailure: false };
  async function run(nightsAgo: number, work: () => void = () => {}) {
    await cron.run({ ...job, occurrence: new Date(+TONIGHT - nightsAgo * DAY_MS) }, work);
    await clock.advance(stepMs);
  }
  await run(0, throwing("the provider is down"));
  return { run, status: async () => (await cron.status()).jobs[0] };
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
