import { expect, it, vi } from "vitest";
import type { JobStatus } from "../../packages/sdk/cron/index.ts";
import { jobKeys } from "../../packages/sdk/runs/commands/redis-key-names.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { avoidHourBoundary, distantPastHour } from "../support/timing-tolerance.ts";
import { allJobs, cronClient, startRun, throwing } from "./client-helpers.ts";

const DAY_MS = 86_400_000;

onEveryEngine("cron history", (f) => {
  avoidHourBoundary();

  it("lists runs and skipped deliveries with their reasons, newest first", async () => {
    const job = f.name();
    const { cron } = cronClient(f, { host: "first" });
    const other = cronClient(f, { host: "second" }).cron;
    const metadata = { region: "fra" };
    // Truncation must not split a surrogate pair.
    const long = "x".repeat(1016);
    await expect(cron.run({ job, occurrence: "a", metadata }, throwing(`${long}😀`))).rejects.toThrow();
    const running = await startRun(cron, { job, occurrence: "a" });
    await other.run({ job, occurrence: "a" }, () => 1);
    await other.run({ job, occurrence: "b" }, () => 1);
    expect(await cron.history(job, { limit: 3 })).toMatchObject([
      { state: "skipped", why: "overlap", occurrence: "b", host: "second" },
      { state: "skipped", why: "running", occurrence: "a", host: "second" },
      { state: "running", attempt: 2, endedAt: null, host: "first" },
    ]);
    running.end();
    await running.outcome;
    await other.run({ job, occurrence: "a" }, () => 1);
    const history = await cron.history(job);
    const reasons = ["succeeded", "overlap", "running", "succeeded", "failed"];
    expect(history.map(({ why, state }) => why ?? state)).toEqual(reasons);
    const [, , , succeeded, failed] = history;
    const run = { job, occurrence: "a", scheduledAt: null, attempt: 1, host: "first", metadata };
    expect(failed).toMatchObject({ ...run, error: `Error: ${long}` });
    expect(succeeded?.fence).toBeGreaterThan(failed?.fence ?? 0);
    expect(succeeded?.startedAt).toBeGreaterThanOrEqual(failed?.endedAt ?? Number.POSITIVE_INFINITY);
  });

  it("lists jobs by prefix with their schedules, next run times, and whether they are overdue", async () => {
    const prefix = `${f.name()}-`;
    const { cron } = cronClient(f);
    const daily = { schedule: `0 ${distantPastHour()} * * *`, timeZone: "Europe/Berlin" };
    const before = Date.now();
    await cron.run({ job: `${prefix}fine`, ...daily }, () => 1);
    await cron.run({ job: `${prefix}plain`, occurrence: "x" }, () => 1);
    const earlierMonth = new Date(before - 100 * DAY_MS).getUTCMonth() + 1;
    const late = cron.run(
      { job: `${prefix}late`, schedule: `0 0 2 ${earlierMonth} *`, timeZone: "UTC" },
      throwing("down"),
    );
    await expect(late).rejects.toThrow();
    const { jobs } = await allJobs(cron, prefix);
    expect(jobs).toMatchObject([
      { job: `${prefix}fine`, ...daily, overdue: false, latest: { state: "succeeded" } },
      { job: `${prefix}late`, timeZone: "UTC", overdue: true, lastSucceededAt: null, error: "Error: down" },
      { job: `${prefix}plain`, schedule: null, nextAt: null, overdue: false },
    ]);
    const [fine] = jobs;
    expect(fine?.nextAt?.getTime()).toBeGreaterThan(before);
    expect(fine?.lastSucceededAt?.getTime()).toBeCloseTo(before, -5);
  });

  it("missed() returns the scheduled times that failed or never ran", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    const hour = 3_600_000;
    const now = Math.floor(Date.now() / hour) * hour;
    const at = (hours: number) => new Date(now - hours * hour);
    await cron.run({ job, occurrence: at(3) }, () => 1);
    await expect(cron.run({ job, occurrence: at(2) }, throwing("down"))).rejects.toThrow();
    const missed = await cron.missed(job, { schedule: "0 * * * *", since: at(4), graceMs: 0 });
    expect(missed).toEqual([
      { occurrence: at(4).toISOString(), scheduledAt: at(4), state: "never" },
      { occurrence: at(2).toISOString(), scheduledAt: at(2), state: "failed" },
      { occurrence: at(1).toISOString(), scheduledAt: at(1), state: "never" },
      { occurrence: at(0).toISOString(), scheduledAt: at(0), state: "never" },
    ]);
  });

  it("calls onMissed with missed runs, but doesn't apply a new schedule to the period before the change", async () => {
    const job = f.name();
    const work: Promise<unknown>[] = [];
    const { cron } = cronClient(f, { waitUntil: (one) => void work.push(one) });
    const told = vi.fn();
    const options = { job, backoff: { firstMs: 1 }, onMissed: told };
    const run = (time: string, schedule: string) =>
      cron.run({ ...options, occurrence: `2026-11-${time}Z`, schedule }, ({ attempt }) => {
        if (attempt === 1) throw new Error("once more");
      });
    await run("23T02:00:00", "0 2 * * *");
    await run("24T02:00:00", "0 2 * * *");
    await run("24T12:05:00", "*/5 * * * *");
    await run("24T12:10:00", "*/5 * * * *");
    await run("24T12:25:00", "*/5 * * * *");
    await Promise.all(work);
    expect(told).toHaveBeenCalledOnce();
    const missed = ["2026-11-24T12:15:00.000Z", "2026-11-24T12:20:00.000Z"].map((occurrence) => ({
      occurrence,
      scheduledAt: new Date(occurrence),
      state: "never",
    }));
    expect(told).toHaveBeenCalledWith(missed);
  });
});

onEveryEngine("the job list from cron.status()", (f) => {
  const run = (job: string) => cronClient(f).cron.run({ job, occurrence: "a", overlap: "allow" }, () => 1);
  async function runAll(prefix: string, count: number): Promise<string[]> {
    await f.gateway.command("FLUSHALL");
    const names = Array.from({ length: count }, (_, i) => `${prefix}${String(i).padStart(3, "0")}`);
    await Promise.all(names.map(run));
    return names;
  }
  const namesOf = (jobs: readonly JobStatus[]) => jobs.map(({ job }) => job);

  it("returns all 60 jobs on the first page, even with 20,000 stored runs", async () => {
    const prefix = `${f.name()}-`;
    const names = await runAll(prefix, 60);
    // Create the keys that 20,000 runs would leave.
    const remember =
      "for i = 1, 2000 do redis.call('HSET', KEYS[1] .. i, 'state', 'succeeded') redis.call('PEXPIRE', KEYS[1] .. i, 600000) end";
    for (const name of names.slice(0, 10))
      await f.gateway.command("EVAL", remember, "1", `holdfast:{cron:${name}}:at:`);
    const { cron } = cronClient(f);
    expect(namesOf((await cron.status({ prefix })).jobs)).toEqual(names);
    // Only the first listing needs multiple pages to scan these keys.
    await allJobs(cron, prefix);
    const { jobs, pages } = await allJobs(cron, prefix);
    expect([namesOf(jobs), pages]).toEqual([names, 1]);
  });

  it("returns each job once across pages and omits expired jobs", async () => {
    const prefix = `${f.name()}-`;
    const names = await runAll(prefix, 130);
    const expired = names.slice(0, 20).flatMap((name) => jobKeys("holdfast", name));
    await f.gateway.command("DEL", ...expired);
    const { cron } = cronClient(f);
    const { jobs, pages } = await allJobs(cron, prefix);
    expect([namesOf(jobs), pages]).toEqual([names.slice(20), 2]);
    expect((await allJobs(cron, prefix)).jobs).toHaveLength(110);
  });

  it("finds and indexes a job that's missing from the job index, as in b1fa972's format", async () => {
    const job = f.name();
    const list = "holdfast:jobs:{all}:names";
    await run(job);
    await f.gateway.command("DEL", list);
    expect((await allJobs(cronClient(f).cron, job)).jobs).toMatchObject([{ job }]);
    expect(await f.gateway.command("ZSCORE", list, `=${job}`)).toBe("0");
    expect(Number(await f.gateway.command("PTTL", list))).toBeGreaterThan(DAY_MS);
  });
});

onEveryEngine("retention of a job's records", (f) => {
  it.each([
    ["1 * *", 120, "a monthly job"],
    ["* * 1", 34, "a weekly job"],
    ["* * *", 7, "a daily job"],
    ["1 1 *", 366, "a yearly job"],
  ])("keeps the records of schedule '0 <hour> %s' for at least %i days (%s)", async (dates, days) => {
    const schedule = `0 ${distantPastHour()} ${dates}`;
    const job = f.name();
    const { cron } = cronClient(f);
    const { occurrence } = await cron.run({ job, schedule, timeZone: "UTC" }, () => 1);
    for (const key of [`at:${occurrence}`, "job", "order", "runs"]) {
      const ms = Number(await f.gateway.command("PTTL", `holdfast:{cron:${job}}:${key}`));
      expect(ms / DAY_MS, key).toBeGreaterThan(days - 0.01);
    }
  });
});
