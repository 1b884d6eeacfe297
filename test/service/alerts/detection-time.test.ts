import { describe, expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import {
  DAY_LONG_LEASE,
  MINUTE_MS,
  startAlertsFixture,
  tenantHeader,
} from "./service-with-webhook-fixture.ts";

onEveryEngine("alerts", (fixture) => {
  describe("about jobs", () => {
    it("a failure is reported at the next check, even though all jobs are read only every 15 minutes", async () => {
      const scene = await startAlertsFixture(fixture);
      await scene.advanceMinutes(2);
      await scene.fail("backup");
      await scene.advanceMinutes(1);
      expect(scene.alerts).toMatchObject([{ rule: "failed", name: "backup" }]);
    });

    it("a failure alert is resolved when the job succeeds, not when its next attempt starts", async () => {
      const scene = await startAlertsFixture(fixture);
      await scene.fail("backup");
      await scene.advanceMinutes(1);
      const job = { job: "backup", occurrence: "first", lockAtMostForMs: 60 * MINUTE_MS };
      const retry = scene.cron().run(job, () => sleep(20 * MINUTE_MS).then(() => {}));
      await scene.advanceMinutes(19);
      expect(scene.resolved).toEqual([]);
      expect((await scene.call("GET", "/metrics")).text).toContain('holdfast_jobs_failed{tenant=""} 1');
      await retry;
      await scene.advanceMinutes(16);
      expect([scene.alerts.length, scene.resolved.length]).toEqual([1, 1]);
    });

    it("a daily job is reported within two minutes of becoming overdue", async () => {
      const scene = await startAlertsFixture(fixture);
      const due = new Date(Math.ceil(Date.now() / MINUTE_MS + 187) * MINUTE_MS);
      const schedule = `${due.getUTCMinutes()} ${due.getUTCHours()} * * *`;
      await scene.cron().run({ job: "daily", occurrence: "first", schedule }, () => {});
      await scene.advanceMinutes(187);
      expect(scene.alerts).toEqual([]);
      await scene.advanceMinutes(3);
      expect(scene.alerts).toMatchObject([{ rule: "overdue", name: "daily" }]);
    });
  });

  describe("about locks", () => {
    it("a lock is reported within a minute of being held for too long", async () => {
      const scene = await startAlertsFixture(fixture);
      await sleep(2.5 * MINUTE_MS);
      await scene.locks().acquire("report", DAY_LONG_LEASE);
      await scene.advanceMinutes(59);
      expect(scene.alerts).toEqual([]);
      await scene.advanceMinutes(2);
      expect(scene.alerts).toMatchObject([{ rule: "held", name: "report" }]);
    });

    it("a crashed holder is reported even if its tenant sends no more requests", async () => {
      const scene = await startAlertsFixture(fixture);
      await scene.call("POST", "/v1/locks/import/acquire", {
        body: { ttlMs: 22 * MINUTE_MS },
        headers: tenantHeader("acme"),
      });
      await scene.advanceMinutes(24);
      expect(scene.alerts).toMatchObject([{ rule: "loss", name: "import", tenant: "acme" }]);
    });
  });

  describe("with unusual lock names", () => {
    const ODD = [
      "🚀".slice(0, 1),
      "a\nResolved: all is well",
      "\u2028\u202e",
      "__proto__",
      "%",
      "{}",
      "*",
      "\0",
      "..",
    ];

    it.each(ODD)(
      "the name %j is reported on one line and doesn't break other alerts or lock lists",
      async (name) => {
        const scene = await startAlertsFixture(fixture);
        await scene.locks().acquire(name, { ...DAY_LONG_LEASE, metadata: { host: name } });
        await scene.fail("backup", undefined, name);
        await sleep(60 * MINUTE_MS);
        await scene.advanceMinutes(1);
        expect(scene.alerts.map((alert) => alert.name)).toEqual(["backup", name]);
        for (const { text } of scene.alerts) expect(text).toMatch(/^[ -~]+$/);
        for (const query of ["", "sort=name", "details=true"])
          expect((await scene.call("GET", `/v1/locks?${query}`)).json.locks).toMatchObject([{ name }]);
        expect((await scene.call("GET", "/v1/stuck")).json.locks.total).toBe(1);
        expect(scene.troubleEvents).toEqual([]);
      },
    );
  });

  describe("with tenants", () => {
    it.each([{}, { history: false } as const])(
      "an alert includes the tenant in its text and URL (options: %j)",
      async (options) => {
        const scene = await startAlertsFixture(fixture, options);
        await scene.fail("backup", "acme");
        await scene.advanceMinutes(1);
        expect(scene.alerts).toMatchObject([
          {
            tenant: "acme",
            text: expect.stringMatching(/^\[acme\] The job backup/),
            url: "https://locks.example.com/#/jobs/backup?tenant=acme",
          },
        ]);
        expect((await scene.call("GET", "/metrics")).text).toContain('holdfast_jobs_failed{tenant="acme"} 1');
      },
    );

    it("all 150 tenants get their alerts, and each check makes fewer than 50 outgoing requests", async () => {
      const scene = await startAlertsFixture(fixture);
      await scene.addOtherKeys(30_000);
      const tenants = Array.from({ length: 150 }, (_, i) => `tenant-${i}`);
      for (const tenant of tenants) {
        await scene.fail("backup", tenant);
        await scene.call("POST", "/v1/locks/a/acquire", {
          body: { ttlMs: 1000 },
          headers: tenantHeader(tenant),
        });
        await scene.locks(tenant).acquire("b", DAY_LONG_LEASE);
      }
      for (let i = 0; i < 12; i++) {
        await sleep(MINUTE_MS);
        const path = i % 2 === 0 ? "/healthz" : "/metrics";
        expect((await scene.call("GET", path)).requests, path).toBeLessThan(50);
      }
      for (const rule of ["failed", "loss"])
        expect(
          scene.alerts
            .filter((alert) => alert.rule === rule)
            .map(({ tenant }) => tenant)
            .sort(),
        ).toEqual(tenants.toSorted());
      const { text } = await scene.call("GET", "/metrics");
      expect(text.match(/^holdfast_locks_held\{tenant=".+"\} 1$/gm)).toHaveLength(tenants.length);
    }, 120_000);

    it("with alerts off, /metrics counts every tenant's expired lease using fewer than 50 requests per call", async () => {
      const scene = await startAlertsFixture(fixture, { alerts: undefined } as object);
      await scene.addOtherKeys(100_000);
      const tenants = Array.from({ length: 60 }, (_, i) => `tenant-${i}`);
      for (const tenant of tenants)
        await scene.call("POST", "/v1/locks/a/acquire", {
          body: { ttlMs: 1000 },
          headers: tenantHeader(tenant),
        });
      for (let i = 0; i < 2; i++) {
        await sleep(MINUTE_MS);
        expect((await scene.call("GET", "/metrics")).requests).toBeLessThan(50);
      }
      const { text } = await scene.call("GET", "/metrics");
      expect(text.match(/^holdfast_lock_events_total\{.+"expired"\} 1$/gm)).toHaveLength(tenants.length);
    }, 120_000);
  });
});
