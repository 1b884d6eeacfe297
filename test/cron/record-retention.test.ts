import { expect, it } from "vitest";
import { jobKeys, taskKeys } from "../../packages/sdk/runs/commands/redis-key-names.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { cronClient, startRun } from "./client-helpers.ts";

const MINUTE_MS = 60_000;
const WEEK_MS = 7 * 86_400_000;
const SCHEDULED_AT = Date.UTC(2026, 0, 1);

onEveryEngine("the records of a cron job", (f) => {
  const ttlOf = async (key = "") => Number(await f.gateway.command("PTTL", key));
  const taskTtl = (job: string, occurrence: Date) =>
    ttlOf(taskKeys("holdfast", { job, occurrence: occurrence.toISOString() })[0]);

  it.each([
    { keepForMs: WEEK_MS, runMs: 0, extraMs: MINUTE_MS },
    { keepForMs: WEEK_MS, runMs: 59_000, extraMs: 1000 },
    { keepForMs: WEEK_MS, runMs: 61_000, extraMs: 0 },
    { keepForMs: WEEK_MS - 1, runMs: 0, extraMs: 0 },
    { keepForMs: MINUTE_MS, runMs: 0, extraMs: 0 },
  ])("keep a success for keepForMs after it ends, and at most a minute more (%j)", async (example) => {
    const { keepForMs, runMs, extraMs } = example;
    const options = { job: f.name(), occurrence: new Date(SCHEDULED_AT), keepForMs };
    await cronClient(f).cron.run(options, () => sleep(runMs));
    expect(await taskTtl(options.job, options.occurrence)).toBeCloseTo(keepForMs + extraMs, -2);
  });

  it("give a TTL to the empty record of an occurrence that was skipped", async () => {
    const { cron } = cronClient(f);
    const job = f.name();
    const run = await startRun(cron, { job, occurrence: new Date(SCHEDULED_AT) });
    const occurrence = new Date(SCHEDULED_AT + MINUTE_MS);
    expect(await cron.run({ job, occurrence }, () => {})).toMatchObject({ why: "overlap" });
    expect(await taskTtl(job, occurrence)).toBeGreaterThan(0);
    expect(await cron.look(job, occurrence)).toBeNull();
    run.end();
    await run.outcome;
    expect(await cron.run({ job, occurrence }, () => {})).toMatchObject({ outcome: "ran", attempt: 1 });
  });

  it.each([
    { occurrence: new Date(SCHEDULED_AT), scheduledAt: SCHEDULED_AT },
    { occurrence: "message-1", scheduledAt: null },
  ])("keep a run's start in the history when it ends (%j)", async ({ occurrence, scheduledAt }) => {
    const { cron } = cronClient(f);
    const job = f.name();
    const run = await startRun(cron, { job, occurrence, metadata: { by: "a" } });
    const [running] = await cron.history(job);
    expect(running).toMatchObject({ state: "running", scheduledAt });
    await sleep(1000);
    run.end();
    await run.outcome;
    expect(await cron.history(job)).toMatchObject([
      { ...running, state: "succeeded", endedAt: expect.any(Number) },
    ]);
  });

  it("aren't recreated without a TTL if the job is removed during a run", async () => {
    const { cron } = cronClient(f);
    const job = f.name();
    const run = await startRun(cron, { job, occurrence: new Date(SCHEDULED_AT) });
    await cron.remove(job);
    run.end();
    await run.outcome;
    expect(await Promise.all(jobKeys("holdfast", job).map((key) => ttlOf(key)))).not.toContain(-1);
  });

  it.each([0, 1, 2])("get a TTL from a run 15 minutes after key %i was evicted", async (index) => {
    const { cron } = cronClient(f);
    const job = f.name();
    const key = jobKeys("holdfast", job)[index];
    await cron.run({ job, occurrence: "before" }, () => {});
    await f.gateway.command("DEL", key ?? "");
    await cron.run({ job, occurrence: "soon after" }, () => {});
    await sleep(15 * MINUTE_MS + 1000);
    await cron.run({ job, occurrence: "later" }, () => {});
    expect(await ttlOf(key)).toBeGreaterThan(0);
  });
});
