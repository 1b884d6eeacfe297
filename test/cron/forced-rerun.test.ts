import { randomBytes } from "node:crypto";
import { expect, it, vi } from "vitest";
import { restStore, systemClock } from "../../packages/sdk/core/index.ts";
import { finishAndReleaseJobScript } from "../../packages/sdk/cron/commands/scripts.generated.ts";
import { createCron, reopenTask } from "../../packages/sdk/cron/index.ts";
import { taskKeys } from "../../packages/sdk/runs/commands/redis-key-names.ts";
import { DAY_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { adjustableClock, onEveryEngine, TOKEN } from "../support/fixture.ts";
import { cronClient, isFinishRequest, startRun, throwing } from "./client-helpers.ts";

onEveryEngine("rerunning a cron occurrence", (f) => {
  const newTask = () => ({ job: f.name(), occurrence: "a" });
  const reopen = (task: { job: string; occurrence: string }, force = false) =>
    reopenTask(restStore({ url: f.gateway.url, token: TOKEN }), "holdfast", task, { force });

  it("force reruns an occurrence that succeeded, and later deliveries get the new result", async () => {
    const task = newTask();
    const { cron } = cronClient(f);
    await cron.run(task, () => "bad data");
    expect(await cron.run({ ...task, force: true }, () => "good")).toMatchObject({ outcome: "ran" });
    expect(await cron.run(task, () => "third")).toMatchObject({ why: "succeeded", result: "good" });
  });

  it("force takes its randomness from the client's clock", async () => {
    const clock = { ...systemClock, randomBytes: (length: number) => new Uint8Array(randomBytes(length)) };
    const cron = createCron({ store: restStore({ url: f.gateway.url, token: TOKEN, clock }), clock });
    const task = newTask();
    await cron.run(task, () => {});
    using platformRandomness = vi.spyOn(crypto, "getRandomValues");
    expect(await cron.run({ ...task, force: true }, () => {})).toMatchObject({ outcome: "ran" });
    expect(platformRandomness).not.toHaveBeenCalled();
  });

  it("force reruns an occurrence that has used all its attempts", async () => {
    const options = { ...newTask(), attempts: 1, throwOnFailure: false };
    const { cron } = cronClient(f);
    await cron.run(options, throwing("down"));
    expect(await cron.run({ ...options, force: true }, () => 1)).toMatchObject({ outcome: "ran" });
  });

  const NIGHTLY = { schedule: "0 2 * * *", timeZone: "Europe/Berlin" };
  const [RAN_AT, MISSED_AT] = ["2026-01-02T01:00:00Z", "2026-01-01T01:00:00Z"];

  it.each([
    ["the time when a run started", { occurrence: "2026-01-02T01:01:35Z" }],
    ["that time and the schedule", { occurrence: "2026-01-02T01:01:35Z", ...NIGHTLY }],
    ["a few seconds past a scheduled time", { occurrence: "2026-01-02T01:00:05Z" }],
    ["a time that's only scheduled in UTC", { occurrence: "2026-01-02T02:00:00Z", schedule: "0 2 * * *" }],
    [
      "a time that's only scheduled in the caller's zone",
      { occurrence: "2026-01-02T02:00:00-05:00", ...NIGHTLY, timeZone: "America/New_York" },
    ],
    ["the latest scheduled time in the caller's zone", { ...NIGHTLY, timeZone: "America/New_York" }],
    ["an unknown ID", { occurrence: "b" }],
    ["an interval job's new tick", { lockAtLeastForMs: 1 }],
  ])("force rejects %s, but takes the recorded occurrence", async (_, options) => {
    const job = f.name();
    const { cron } = cronClient(f);
    await cron.run({ job, ...NIGHTLY, occurrence: RAN_AT }, () => 1);
    const work = vi.fn();
    await expect(cron.run({ job, ...options, force: true }, work)).rejects.toMatchObject({
      code: "invalid-argument",
      message: expect.stringContaining("force"),
    });
    expect(work).not.toHaveBeenCalled();
    const rerun = await cron.run({ job, ...options, occurrence: RAN_AT, force: true }, work);
    expect(rerun).toMatchObject({ outcome: "ran" });
  });

  it.each([
    ["the call's", { occurrence: MISSED_AT, ...NIGHTLY }],
    ["the job's recorded", { occurrence: MISSED_AT }],
  ])("force runs a time that never started if it's on %s schedule", async (_, options) => {
    const job = f.name();
    const { cron } = cronClient(f);
    await cron.run({ job, ...NIGHTLY, occurrence: RAN_AT }, () => 1);
    expect(await cron.run({ job, ...options, force: true }, () => 2)).toMatchObject({ outcome: "ran" });
  });

  it("a forced run from another time zone doesn't change which times can be forced", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    await cron.run({ job, ...NIGHTLY, occurrence: RAN_AT }, () => 1);
    const fromLaptop = { job, ...NIGHTLY, timeZone: "America/New_York", force: true };
    await cron.run({ ...fromLaptop, occurrence: RAN_AT }, () => 2);
    const invented = cron.run({ ...fromLaptop, occurrence: "2026-01-02T02:00:00-05:00" }, () => 3);
    await expect(invented).rejects.toMatchObject({ code: "invalid-argument" });
    expect(await cron.run({ ...fromLaptop, occurrence: MISSED_AT }, () => 4)).toMatchObject({
      outcome: "ran",
    });
  });

  it("force rejects another zone's time if the job has only had forced runs", async () => {
    const { cron } = cronClient(f);
    const fromBerlin = { job: f.name(), ...NIGHTLY, force: true };
    const fromNewYork = { ...fromBerlin, timeZone: "America/New_York" };
    const work = vi.fn();
    await cron.run({ ...fromBerlin, occurrence: RAN_AT }, work);
    const invented = { ...fromNewYork, occurrence: "2026-01-02T02:00:00-05:00" };
    await expect(cron.run(invented, work)).rejects.toMatchObject({ code: "invalid-argument" });
    expect(work).toHaveBeenCalledOnce();
    // Running one of Berlin's times from New York doesn't replace the zone.
    expect(await cron.run({ ...fromNewYork, occurrence: MISSED_AT }, work)).toMatchObject({ outcome: "ran" });
    await expect(cron.run(invented, work)).rejects.toMatchObject({ code: "invalid-argument" });
  });

  it("a job keeps its time zone for as long as new times are forced in that zone", async () => {
    const { cron } = cronClient(f);
    const options = { job: f.name(), ...NIGHTLY, force: true };
    const key = `holdfast:{cron:${options.job}}:job`;
    await cron.run({ ...options, occurrence: MISSED_AT }, () => 1);
    await f.gateway.command("HSET", key, "kept_until", String(Date.now() + DAY_MS));
    await cron.run({ ...options, occurrence: RAN_AT }, () => 2);
    const keptUntil = Number(await f.gateway.command("HGET", key, "kept_until"));
    expect(keptUntil).toBeGreaterThan(Date.now() + 30 * DAY_MS);
  });

  it("a forced run without a schedule doesn't shorten the TTL of the occurrence's record", async () => {
    const task = { job: f.name(), occurrence: new Date("2026-11-01T00:00:00Z") };
    const { cron } = cronClient(f);
    await cron.run({ ...task, schedule: "0 0 1 * *" }, () => "bad data");
    await cron.run({ ...task, force: true }, () => "good");
    const [key = ""] = taskKeys("holdfast", { ...task, occurrence: task.occurrence.toISOString() });
    expect(await f.gateway.command("PTTL", key)).toBeGreaterThan(150 * DAY_MS);
  });

  it("force skips an occurrence that is still running", async () => {
    const task = newTask();
    const run = await startRun(cronClient(f).cron, task);
    const forced = await cronClient(f).cron.run({ ...task, force: true }, () => 1);
    expect(forced).toMatchObject({ outcome: "skipped", why: "running" });
    run.end();
    expect(await run.outcome).toMatchObject({ outcome: "ran", recorded: true });
  });

  it("a reopened occurrence still runs if a duplicate of its earlier finish request arrives", async () => {
    const task = newTask();
    const { cron, network } = cronClient(f);
    let finish: readonly (readonly string[])[] = [];
    network.fail({
      action: "drop-request",
      when(commands, count) {
        if (isFinishRequest(commands, count)) finish = commands;
        return false;
      },
    });
    await cron.run(task, () => "bad data");
    expect(await reopen(task, true)).toBe("reopened");
    expect(finish).not.toEqual([]);
    for (const [, , ...words] of finish)
      await f.gateway.command("EVAL", finishAndReleaseJobScript.source, ...words);
    expect(await cron.run(task, () => "good")).toMatchObject({ outcome: "ran" });
  });

  it("forcing one schedule's run keeps the result of another schedule's run at the same time", async () => {
    const occurrence = new Date(Date.now() - (Date.now() % 3_600_000));
    const task = { job: f.name(), occurrence };
    const [first, second] = [
      { ...task, firedBy: "*/15 * * * *" },
      { ...task, firedBy: "0 * * * *" },
    ];
    const { cron } = cronClient(f);
    for (const options of [first, second]) await cron.run(options, () => 1);
    expect(await cron.run({ ...second, force: true }, () => 2)).toMatchObject({ outcome: "ran" });
    expect(await cron.run(first, () => 3)).toMatchObject({ why: "succeeded", result: 1 });
    expect(await cron.run({ ...first, force: true }, () => 4)).toMatchObject({ outcome: "ran" });
    expect(await cron.run(second, () => 5)).toMatchObject({ why: "succeeded", result: 2 });
  });

  it("a crashed run can be reopened once its lease expires, long before lockAtMostForMs", async () => {
    const task = newTask();
    const options = { ...task, attempts: 1, ttlMs: 2000, lockAtMostForMs: 72_000_000 };
    const killed = cronClient(f, { clock: adjustableClock() });
    (await startRun(killed.cron, options)).outcome.catch(() => {});
    expect(await reopen(task)).toBe("running");
    killed.crash();
    await expect.poll(() => reopen(task), { timeout: 20_000, interval: 500 }).toBe("reopened");
    const { cron } = cronClient(f);
    const outcome = await cron.run(options, ({ interrupted }) => ({ interrupted }));
    expect(outcome).toMatchObject({ outcome: "ran", attempt: 1, result: { interrupted: true } });
    expect((await cron.history(task.job)).map(({ state }) => state)).toEqual(["succeeded", "abandoned"]);
  });
});
