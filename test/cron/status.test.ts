import { expect, it } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { storeCommands } from "../../packages/sdk/cron/commands/store-commands.ts";
import {
  type CronRunOptions,
  type JobStatus,
  jobStatus,
  missedTimes,
  type RunRecord,
} from "../../packages/sdk/cron/index.ts";
import { adjustableClock, onEveryEngine, TOKEN } from "../support/fixture.ts";
import { avoidHourBoundary } from "../support/timing-tolerance.ts";
import { cronClient, startRun, throwing } from "./client-helpers.ts";

const HOUR_MS = 3_600_000;
const HOURLY = "0 * * * *";

onEveryEngine("the status of a job", (f) => {
  avoidHourBoundary();
  const statusOf = async (job: string): Promise<JobStatus | undefined> =>
    (await cronClient(f).cron.status({ prefix: job })).jobs[0];
  const hour = (ago: number) => new Date(Math.floor(Date.now() / HOUR_MS - ago) * HOUR_MS);
  const historyOf = (job: string) =>
    storeCommands(restStore({ url: f.gateway.url, token: TOKEN })).history({ job, limit: 12 }, {});

  it("is 'abandoned' soon after the process crashes, even if lockAtMostForMs is a day", async () => {
    const job = f.name();
    const killed = cronClient(f, { clock: adjustableClock() });
    const limits = { ttlMs: 5000, lockAtMostForMs: 24 * HOUR_MS };
    // With an earlier occurrence, the current run would count as missed.
    const occurrence = hour(0);
    const run = await startRun(killed.cron, { job, occurrence, schedule: HOURLY, ...limits });
    run.outcome.catch(() => {});
    expect(await statusOf(job)).toMatchObject({
      state: "running",
      overdue: false,
      latest: { state: "running" },
    });
    killed.crash();
    await new Promise((resolve) => setTimeout(resolve, 6000));
    const abandoned = { state: "abandoned", latest: { state: "abandoned" } };
    expect(await statusOf(job)).toMatchObject(abandoned);
    expect(await cronClient(f).cron.look(job, occurrence)).toMatchObject({ state: "abandoned" });
    // Simulate the lock record expiring.
    await f.gateway.command("DEL", `holdfast:{cron:${job}}`);
    const started = String(Date.now() - HOUR_MS);
    await f.gateway.command(
      "HSET",
      `holdfast:{cron:${job}}:at:${occurrence.toISOString()}`,
      "started",
      started,
    );
    expect(await statusOf(job)).toMatchObject(abandoned);
  });

  it("is 'running' while the lock is held, even if the lock is in a different namespace", async () => {
    const job = f.name();
    const { locks } = f.client({ namespace: "elsewhere" });
    const { cron } = cronClient(f, { locks });
    const run = await startRun(cron, { job, occurrence: hour(1), schedule: HOURLY });
    // Backdate the start by over a minute, since a more recent lock would still have a record.
    const task = `holdfast:{cron:${job}}:at:${hour(1).toISOString()}`;
    await f.gateway.command("HINCRBY", task, "started", "-61000");
    expect(await cron.look(job, hour(1))).toMatchObject({ state: "running" });
    const missed = await cron.missed(job, { schedule: HOURLY, since: hour(2) });
    expect(missed.map(({ occurrence }) => occurrence)).not.toContain(hour(1).toISOString());
    run.end();
    expect(await run.outcome).toMatchObject({ outcome: "ran" });
  });

  it("is 'failed', not 'missed', if the latest occurrence fails and an earlier occurrence then fails too", async () => {
    const options = { job: f.name(), schedule: HOURLY, throwOnFailure: false };
    const { cron } = cronClient(f);
    await cron.run({ ...options, occurrence: hour(0) }, throwing("down"));
    await cron.run({ ...options, occurrence: hour(1) }, throwing("down"));
    const history = await historyOf(options.job);
    const now = hour(0).getTime() + HOUR_MS - 1;
    expect(jobStatus({ ...history, job: options.job, missedAfterMs: 1000, now }).state).toBe("failed");
  });

  it("is 'running' even if skipped deliveries outnumber the history entries that the status reads", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    const run = await startRun(cron, { job, occurrence: hour(1), schedule: HOURLY });
    for (let i = 0; i < 13; i++) await cron.run({ job, occurrence: hour(0) }, () => 1);
    expect(await statusOf(job)).toMatchObject({ state: "running", overdue: false });
    run.end();
    await run.outcome;
  });

  it("is 'running' even if skipped deliveries exceed the history limit of 200 entries", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    const run = await startRun(cron, { job, occurrence: "long" });
    for (let i = 0; i < 203; i++) await cron.run({ job, occurrence: "long" }, () => 1);
    expect(await statusOf(job)).toMatchObject({ state: "running" });
    expect(jobStatus({ job, ...(await historyOf(job)) })).toMatchObject({ state: "running" });
    expect(await cron.history(job, { limit: 3 })).toHaveLength(3);
    expect(await f.gateway.command("ZCARD", `holdfast:{cron:${job}}:order`)).toBe(200);
    run.end();
    await run.outcome;
  });

  it("is 'missed' if no run started when due, and missedTimes lists the missed runs", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    for (const ago of [6, 5, 3]) await cron.run({ job, occurrence: hour(ago), schedule: HOURLY }, () => 1);
    const key = `holdfast:{cron:${job}}:job`;
    await f.gateway.command("HSET", key, "success", String(hour(3).getTime() + 1000), "since", "0");
    expect(await statusOf(job)).toMatchObject({
      state: "missed",
      overdue: true,
      overdueSince: hour(2),
      error: null,
    });
    const missed = missedTimes(await historyOf(job)).filter((at) => at < hour(0));
    expect(missed).toEqual([1, 2, 4].map(hour));
  });

  it("is deleted by cron.remove, but completed occurrences are still recorded as succeeded", async () => {
    const options = { job: f.name(), occurrence: hour(3), schedule: HOURLY };
    const { cron } = cronClient(f);
    await cron.run(options, () => 1);
    expect([await cron.remove(options.job), await cron.remove(options.job)]).toEqual([true, false]);
    expect(await statusOf(options.job)).toBeUndefined();
    expect(await cron.look(options.job, hour(3))).toMatchObject({ state: "succeeded" });
    await cron.run({ ...options, occurrence: hour(0) }, () => 1);
    expect(await statusOf(options.job)).toMatchObject({ state: "succeeded" });
  });

  it("keeps the latest error until a run succeeds, even after many skipped deliveries", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    const run = (work: () => unknown) =>
      cron.run({ job, occurrence: hour(0), schedule: HOURLY, attempts: 2, throwOnFailure: false }, work);
    const full = throwing("no space left on device");
    await run(full);
    await run(full);
    for (let i = 0; i < 15; i++) await run(full);
    expect(await statusOf(job)).toMatchObject({ error: "Error: no space left on device" });
    await cron.run({ job, occurrence: "by hand" }, () => 1);
    expect(await statusOf(job)).toMatchObject({ state: "succeeded", error: null });
  });

  it("keeps the schedule after a run without a schedule, until the stored schedule expires", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    await cron.run({ job, occurrence: hour(3), schedule: HOURLY }, () => 1);
    await cron.run({ job, occurrence: "by hand" }, () => 1);
    expect(await statusOf(job)).toMatchObject({ schedule: HOURLY, timeZone: "UTC" });
    const key = `holdfast:{cron:${job}}:job`;
    await f.gateway.command("HSET", key, "kept_until", String(Date.now() - 1));
    expect(await statusOf(job)).toMatchObject({ schedule: null, overdue: false });
  });

  it.each([
    ["has stopped", 3, { state: "missed", overdueSince: expect.any(Date) }],
    ["is on time", 0, { state: "succeeded", overdueSince: null }],
  ])(
    "is unaffected by backfilling many earlier occurrences if the scheduler %s",
    async (_, hoursAgo, expected) => {
      const options = { job: f.name(), schedule: HOURLY };
      const { cron } = cronClient(f);
      await cron.run({ ...options, occurrence: hour(hoursAgo) }, () => 1);
      for (let ago = 20; ago > 5; ago--) await cron.run({ ...options, occurrence: hour(ago) }, () => 1);
      const history = await historyOf(options.job);
      const now = hour(0).getTime() + HOUR_MS - 1;
      expect(jobStatus({ ...history, job: options.job, missedAfterMs: 1000, now })).toMatchObject(expected);
    },
  );

  it("keeps missedAfterMs until a run passes another value", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    let hoursAgo = 4;
    async function settingAfter(options: Partial<CronRunOptions>) {
      await cron.run({ job, schedule: HOURLY, occurrence: hour(hoursAgo--), ...options }, () => 1);
      return (await historyOf(job)).missedAfterMs;
    }
    expect(await settingAfter({ missedAfterMs: 5000 })).toBe(5000);
    expect(await settingAfter({})).toBe(5000);
    expect(await settingAfter({ missedAfterMs: 2000 })).toBe(2000);
    expect(await settingAfter({ schedule: "@hourly" })).toBe(2000);
  });

  it("sets overdueSince to the scheduled time if the first run starts early and fails", async () => {
    const [job, occurrence] = [f.name(), hour(-1)];
    const options = { job, occurrence, schedule: HOURLY, skewMs: HOUR_MS, throwOnFailure: false };
    await cronClient(f).cron.run(options, throwing("down"));
    const status = jobStatus({ ...(await historyOf(job)), job, now: occurrence.getTime() + HOUR_MS / 2 });
    expect(status).toMatchObject({ state: "failed", overdueSince: occurrence });
  });
});

it("jobStatus reports a job that has never succeeded as overdue since its first scheduled time", () => {
  const [now, scheduledSince] = [Date.UTC(2026, 10, 21, 12, 3), Date.UTC(2026, 10, 21, 9, 0, 1)];
  const job = { job: "sync", schedule: HOURLY, timeZone: "UTC", lastSucceededAt: null, runs: [] };
  const { overdueSince } = jobStatus({ ...job, now, scheduledSince });
  expect(overdueSince).toEqual(new Date(Date.UTC(2026, 10, 21, 9)));
});

it("jobStatus reports a job as missed and overdue if its latest run has been running for over 24 hours", () => {
  const now = Date.UTC(2026, 10, 21, 12, 3);
  const statusAfter = (hours: number) => {
    const latest = { state: "running", startedAt: now - hours * HOUR_MS, scheduledAt: null } as RunRecord;
    const job = { job: "sync", now, schedule: HOURLY, timeZone: "UTC", lastSucceededAt: null };
    return jobStatus({ ...job, runs: [{ ...latest, state: "skipped" }, latest] });
  };
  expect(statusAfter(23)).toMatchObject({ state: "running", overdue: false });
  expect(statusAfter(25)).toMatchObject({ state: "missed", overdue: true });
});

it("jobStatus allows twice the previous delay for runs with custom IDs, unless scheduled runs also exist", () => {
  const at = (day: number, minutes: number) => Date.UTC(2026, 10, day, 2, minutes);
  const withId = { state: "succeeded", startedAt: at(21, 40), scheduledAt: null } as RunRecord;
  const punctual = { state: "succeeded", startedAt: at(21, 0), scheduledAt: at(21, 0) } as RunRecord;
  const job = { job: "sync", schedule: "0 2 * * *", timeZone: "UTC", lastSucceededAt: at(21, 41) };
  const stateAt = (now: number, runs: RunRecord[]) => jobStatus({ ...job, now, runs }).state;
  expect(stateAt(at(22, 79), [withId])).toBe("succeeded");
  expect(stateAt(at(22, 81), [withId])).toBe("missed");
  expect(stateAt(at(22, 2), [withId, punctual])).toBe("missed");
});
