import { expect, it, onTestFinished } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { DAY_LONG_LEASE, MINUTE_MS, startAlertsFixture } from "./service-with-webhook-fixture.ts";

onEveryEngine("the lock service when Redis is out of memory", (fixture) => {
  async function fill(): Promise<void> {
    onTestFinished(async () => void (await fixture.gateway.command("CONFIG", "SET", "maxmemory", 0)));
    await fixture.gateway.command("CONFIG", "SET", "maxmemory", 1);
  }

  it.each([0, 40_000])(
    "still reports locks and jobs in a database with %i unrelated keys",
    async (otherKeys) => {
      const scene = await startAlertsFixture(fixture);
      await scene.addOtherKeys(otherKeys);
      await scene.locks().acquire("report", DAY_LONG_LEASE);
      await scene.fail("backup");
      await scene.call("GET", "/metrics");
      await fill();
      await sleep(20 * MINUTE_MS);
      for (const path of ["/v1/locks", "/v1/locks?sort=name", "/v1/stuck"])
        expect((await scene.call("GET", path)).text, path).toContain('"name":"report"');
      for (const path of ["/v1/jobs", "/v1/overview", "/v1/history", "/v1/keys", "/v1/audit"])
        expect((await scene.call("GET", path)).status, path).toBe(200);
      const { text } = await scene.call("GET", "/metrics");
      expect(text).toContain('holdfast_locks_held{tenant=""} 1');
      expect(text).toContain('holdfast_jobs_failed{tenant=""} 1');
      expect(scene.troubleEvents).toContainEqual(expect.objectContaining({ during: "alerting" }));
    },
  );

  it("marks the lock list as incomplete if the scan can't store its results", async () => {
    const scene = await startAlertsFixture(fixture);
    await scene.addOtherKeys(40_000);
    await scene.locks().acquire("report", DAY_LONG_LEASE);
    await fill();
    expect((await scene.call("GET", "/v1/locks?sort=name")).json).toMatchObject({ complete: false });
    expect((await scene.call("GET", "/metrics")).text).toContain('holdfast_locks_complete{tenant=""} 0');
  });
});
