import { expect, it } from "vitest";
import type { BeginAsk, CronCommands, FinishAsk } from "../../../packages/sdk/cron/index.ts";
import { jobKeys, taskKeys } from "../../../packages/sdk/runs/commands/redis-key-names.ts";
import { beginRequest, finishRequest } from "../../lua/interrupted/jobs/commands-to-interrupt.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { createStoreForVersion, currentVersion, release } from "../../support/mixed-versions.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";

const DAY_MS = 86_400_000;
const WEEK_MS = 7 * DAY_MS;
const SCHEDULED_AT = Date.UTC(2026, 0, 1);

// A success skips commands if the records show what its start wrote. Each case makes that unsafe in one way.
onEveryEngine("a job attempt that ends", (f) => {
  const commandsOf = (version = currentVersion) =>
    version.cron.storeCommands(createStoreForVersion(version, f));

  function newRun() {
    const task = { job: f.name(), occurrence: "a" };
    const [record = "", order = "", runs = ""] = jobKeys("holdfast", task.job);
    const ttl = async (key = taskKeys("holdfast", task)[0] ?? "") =>
      Number(await f.gateway.command("PTTL", key));
    return {
      keys: { record, order, runs },
      ttl,
      begin: (commands: CronCommands, fence: number, overrides: Partial<BeginAsk> = {}) =>
        commands.begin(
          beginRequest(task, fence, { keepForMs: WEEK_MS, scheduledAt: SCHEDULED_AT, ...overrides }),
          {},
        ),
      finish: (fence: number, overrides: Partial<FinishAsk> = {}) =>
        commandsOf().finish(
          { ...finishRequest(task, fence, "succeeded"), keepForMs: WEEK_MS, ...overrides },
          {},
        ),
      history: async () => (await commandsOf().history({ job: task.job, limit: 200 }, {})).runs,
      other: (occurrence: string) => ({ task: { ...task, occurrence } }),
    };
  }

  it.each([false, true])("is recorded in full if the release began it (resent: %s)", async (isResent) => {
    const run = newRun();
    await run.begin(commandsOf(), 1, { ...run.other("earlier"), scheduledAt: SCHEDULED_AT - DAY_MS });
    await run.begin(commandsOf(release), 2);
    if (isResent) await run.begin(commandsOf(), 2);
    await sleep(50_000);
    await run.finish(2);
    expect((await run.history())[0]).toMatchObject({ state: "succeeded", scheduledAt: SCHEDULED_AT });
    // What's left of the extra minute that the start added.
    expect(await run.ttl()).toBeCloseTo(WEEK_MS + 10_000, -2);
  });

  it("is recorded in full, and kept for keepForMs from its end, if its start left no note", async () => {
    const run = newRun();
    await run.begin(commandsOf(), 1);
    await f.gateway.command("HDEL", run.keys.record, "note");
    await sleep(50_000);
    await run.finish(1);
    expect((await run.history())[0]).toMatchObject({ state: "succeeded", scheduledAt: SCHEDULED_AT });
    expect(await run.ttl()).toBeCloseTo(WEEK_MS, -2);
  });

  it("is kept for a longer keepForMs than it began with", async () => {
    const run = newRun();
    await run.begin(commandsOf(), 1);
    await run.finish(1, { keepForMs: 2 * WEEK_MS });
    expect(await run.ttl()).toBeCloseTo(2 * WEEK_MS, -2);
  });

  it("isn't kept for a lockAtMostForMs that's longer than keepForMs", async () => {
    const run = newRun();
    await run.begin(commandsOf(), 1, { lockAtMostForMs: 2 * WEEK_MS });
    await run.finish(1, { lockAtMostForMs: 2 * WEEK_MS });
    expect(await run.ttl()).toBeCloseTo(WEEK_MS, -2);
  });

  it("is kept for keepForMs from its end if it was first reported as abandoned", async () => {
    const run = newRun();
    await run.begin(commandsOf(), 1);
    await run.finish(1, { state: "abandoned" });
    await sleep(50_000);
    await run.finish(1);
    expect(await run.ttl()).toBeCloseTo(WEEK_MS, -2);
  });

  it("is kept for keepForMs if a run under another lock has its token", async () => {
    const run = newRun();
    await run.begin(commandsOf(release), 1, { lock: "task" });
    await run.begin(commandsOf(), 1, run.other("b"));
    await sleep(50_000);
    await run.finish(1);
    expect(await run.ttl()).toBeCloseTo(WEEK_MS, -2);
  });

  it("is recorded if a newer version has rewritten the job's record", async () => {
    const run = newRun();
    await run.begin(commandsOf(), 1);
    await f.gateway.command("HSET", run.keys.record, "format", "2");
    expect(await run.finish(1)).toMatchObject({ state: "recorded" });
  });

  it("doesn't write to a history that later runs have trimmed it from", async () => {
    const run = newRun();
    await run.begin(commandsOf(), 1);
    for (let fence = 2; fence < 215; fence++) {
      await sleep(1);
      await run.begin(commandsOf(), fence, { ...run.other(`later-${fence}`), lock: "task" });
    }
    await run.finish(1);
    expect(await f.gateway.command("HGET", run.keys.runs, "1.1")).toBeNull();
  });

  it("gets no history entry if it fails after a start that was interrupted before writing one", async () => {
    const run = newRun();
    await run.begin(commandsOf(), 1);
    await f.gateway.command("HDEL", run.keys.runs, "1.1");
    await f.gateway.command("ZREM", run.keys.order, "1.1");
    await run.finish(1, { state: "abandoned" });
    expect(await f.gateway.command("HGET", run.keys.runs, "1.1")).toBeNull();
  });

  it("doesn't recreate a history that has expired", async () => {
    const run = newRun();
    await run.begin(commandsOf(), 1);
    // The job's record, which lasts 400 days, outlives the history. So does this occurrence's record.
    await f.gateway.command("PEXPIRE", taskKeys("holdfast", run.other("a").task)[0] ?? "", 200 * DAY_MS);
    for (let days = 0; days < 100; days += 20) await sleep(20 * DAY_MS);
    expect(await run.ttl(run.keys.runs)).toBe(-2);
    await run.finish(1);
    expect(await run.ttl(run.keys.runs)).toBe(-2);
  });
});
