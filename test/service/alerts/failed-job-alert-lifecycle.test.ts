import { expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { MINUTE_MS, startAlertsFixture } from "./service-with-webhook-fixture.ts";

const DAY_MS = 86_400_000;

onEveryEngine("a failed-job alert", (fixture) => {
  it("is sent only once, even if it stays open for more than a month", async () => {
    const scene = await startAlertsFixture(fixture);
    const job = { job: "backup", occurrence: "first", keepForMs: 100 * DAY_MS, throwOnFailure: false };
    await scene.cron().run(job, () => Promise.reject(new Error("no space left")));
    for (let day = 0; day < 45; day += 9) {
      await scene.advanceMinutes(1);
      await sleep(9 * DAY_MS);
    }
    expect([scene.alerts.length, scene.resolved.length]).toEqual([1, 0]);
  });

  it('closes with "No longer watched" instead of "Resolved" if the job is removed', async () => {
    const scene = await startAlertsFixture(fixture);
    await scene.fail("backup");
    await scene.advanceMinutes(1);
    await scene.cron().remove("backup");
    await scene.advanceMinutes(16);
    expect(scene.resolved).toMatchObject([
      { id: scene.alerts[0]?.id, text: expect.stringMatching(/^No longer watched: The job backup/) },
    ]);
  });

  it("stays open if the job succeeds and then fails again before the next check", async () => {
    const scene = await startAlertsFixture(fixture);
    await scene.fail("backup");
    await scene.advanceMinutes(1);
    await scene.cron().run({ job: "backup", occurrence: "second" }, () => {});
    await scene.fail("backup");
    await scene.advanceMinutes(17);
    expect([scene.alerts.length, scene.resolved.length]).toEqual([1, 0]);
  });

  it("is delayed until 15 minutes after a grouped alert about more than 20 jobs", async () => {
    const scene = await startAlertsFixture(fixture);
    await scene.advanceMinutes(4);
    for (let i = 0; i < 21; i++) await scene.fail(`job-${i}`);
    await scene.advanceMinutes(1);
    await scene.fail("backup");
    await scene.advanceMinutes(14);
    expect(scene.alerts).toHaveLength(1);
    await scene.advanceMinutes(2);
    expect(scene.alerts.slice(1)).toMatchObject([{ name: "backup" }]);
  });

  it("reports a crashed run even if an overlapping run that started earlier succeeds", async () => {
    const scene = await startAlertsFixture(fixture);
    const job = { job: "sync", overlap: "allow" } as const;
    await scene.cron().run({ ...job, occurrence: "first" }, async () => {
      await sleep(1000);
      await scene.crash({ ...job, occurrence: "second" });
      await sleep(1000);
    });
    await scene.advanceMinutes(17);
    expect(scene.alerts).toMatchObject([{ text: expect.stringContaining("(a run was cut off)") }]);
    expect((await scene.call("GET", "/metrics")).text).toContain('holdfast_jobs_failed{tenant=""} 1');
    await scene.cron().run({ ...job, occurrence: "third" }, async () => {
      await scene.advanceMinutes(17);
      expect(scene.resolved).toEqual([]);
    });
    await scene.advanceMinutes(17);
    expect(scene.resolved).toMatchObject([{ text: expect.stringMatching(/^Resolved/) }]);
  });

  it("reports a crash that's followed by an active run and skipped deliveries, as do the API and SDK", async () => {
    const scene = await startAlertsFixture(fixture);
    const job = { job: "sync", overlap: "allow", schedule: "* * * * *" } as const;
    await scene.crash({ ...job, occurrence: "first" });
    await sleep(2 * MINUTE_MS);
    await scene.cron().run({ ...job, occurrence: "second" }, async () => {
      for (let i = 0; i < 13; i++) {
        await scene.advanceMinutes(1);
        await scene.cron().run({ ...job, occurrence: "second" }, () => {});
      }
      const failing = { state: "running", error: "a run was cut off" };
      expect(scene.alerts).toMatchObject([{ text: expect.stringContaining("(a run was cut off)") }]);
      expect((await scene.cron().status()).jobs).toMatchObject([failing]);
      expect((await scene.call("GET", "/v1/jobs")).json.jobs).toMatchObject([failing]);
      // Deliveries between the crash and the listed runs must not count as missed.
      const { json } = await scene.call("GET", "/v1/jobs/sync?limit=3");
      expect(json).toMatchObject({ ...failing, runs: { length: 3 }, missed: [] });
    });
  });

  it("reports a crash that's no longer in the job's history, as do the API and SDK job lists", async () => {
    const scene = await startAlertsFixture(fixture);
    await scene.crash({ job: "sync", occurrence: "first" });
    await sleep(MINUTE_MS);
    await scene.cron().run({ job: "sync", occurrence: "second" }, async () => {
      for (let i = 0; i < 200; i++)
        await scene.cron().run({ job: "sync", occurrence: `skip-${i}` }, () => {});
      await scene.advanceMinutes(1);
      const shown = [{ job: "sync", state: "running", error: "a run was cut off" }];
      expect((await scene.cron().status()).jobs).toMatchObject(shown);
      expect((await scene.call("GET", "/v1/jobs")).json.jobs).toMatchObject(shown);
      expect((await scene.call("GET", "/v1/stuck")).json.jobs.worst).toMatchObject(shown);
    });
    expect(scene.alerts).toMatchObject([{ text: expect.stringContaining("(a run was cut off)") }]);
  });
});
