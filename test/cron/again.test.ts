import { expect, it } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { reopenTask } from "../../packages/sdk/cron/index.ts";
import { movableClock, onEveryEngine, TOKEN } from "../support/fixture.ts";
import { cronClient, fails, startRun } from "./client.ts";

onEveryEngine("running an occurrence again", (f) => {
  const newTask = () => ({ job: f.name(), occurrence: "a" });
  const reopen = (task: { job: string; occurrence: string }) =>
    reopenTask(restStore({ url: f.gateway.url, token: TOKEN }), "holdfast", task);

  it("force runs one that has succeeded, and later deliveries get the new result", async () => {
    const task = newTask();
    const { cron } = cronClient(f);
    await cron.run(task, () => "bad data");
    expect(await cron.run({ ...task, force: true }, () => "good")).toMatchObject({ outcome: "ran" });
    expect(await cron.run(task, () => "third")).toMatchObject({ why: "succeeded", result: "good" });
  });

  it("force runs one whose attempts are used up", async () => {
    const options = { ...newTask(), attempts: 1, throwOnFailure: false };
    const { cron } = cronClient(f);
    await cron.run(options, fails("down"));
    expect(await cron.run({ ...options, force: true }, () => 1)).toMatchObject({ outcome: "ran" });
  });

  it("force does not run one beside itself", async () => {
    const task = newTask();
    const run = await startRun(cronClient(f).cron, task);
    const forced = await cronClient(f).cron.run({ ...task, force: true }, () => 1);
    expect(forced).toMatchObject({ outcome: "skipped", why: "running" });
    run.end();
    expect(await run.outcome).toMatchObject({ outcome: "ran", recorded: true });
  });

  it("a killed run can be reopened once its lock has ended, long before its deadline", async () => {
    const task = newTask();
    const options = { ...task, attempts: 1, ttlMs: 2000, lockAtMostForMs: 72_000_000 };
    const killed = cronClient(f, { clock: movableClock() });
    (await startRun(killed.cron, options)).outcome.catch(() => {});
    expect(await reopen(task)).toBe("running");
    killed.crash();
    await expect.poll(() => reopen(task), { timeout: 20_000, interval: 500 }).toBe("reopened");
    const { cron } = cronClient(f);
    expect(await cron.run(options, () => 1)).toMatchObject({ outcome: "ran", attempt: 1 });
    expect((await cron.history(task.job)).map(({ state }) => state)).toEqual(["succeeded", "abandoned"]);
  });
});
