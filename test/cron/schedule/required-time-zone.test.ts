import { expect, it, vi } from "vitest";
import { type CronRunOptions, createCron } from "../../../packages/sdk/cron/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";

const schedule = "0 2 * * *";

it.each<Partial<CronRunOptions>>([
  { schedule },
  { firedBy: schedule },
  { schedule, force: true },
  { schedule: "* * * * *" },
  { schedule: "cron(0 2 * * ? *)" },
])("cron.run rejects %j before any request, unless it has a time zone", async (options) => {
  const store = memoryStore();
  const run = vi.fn(store.run);
  const cron = createCron({ store: { ...store, run } });
  await expect(cron.run({ job: "digest", ...options }, () => {})).rejects.toMatchObject({
    code: "invalid-argument",
    message: expect.stringContaining("timeZone"),
  });
  expect(run).not.toHaveBeenCalled();
  const outcome = await cron.run({ job: "digest", ...options, timeZone: "Europe/London" }, () => {});
  expect(outcome).toMatchObject({ outcome: "ran" });
});

it.each<Partial<CronRunOptions>>([
  { schedule: `CRON_TZ=Europe/London ${schedule}` },
  { schedule, dialect: "cloudflare" },
  { schedule, dialect: "deno" },
  { schedule, occurrence: "2026-01-01T02:00:00Z" },
  { schedule, occurrence: "run-1" },
])("cron.run needs no timeZone with %j", async (options) => {
  const cron = createCron({ store: memoryStore() });
  expect(await cron.run({ job: "digest", ...options }, () => {})).toMatchObject({ outcome: "ran" });
});
