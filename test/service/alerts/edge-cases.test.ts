import { describe, expect, it, onTestFinished } from "vitest";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { startVirtualGateway } from "../../support/virtual-time/socketless-gateway.ts";
import {
  DAY_LONG_LEASE,
  MINUTE_MS,
  startAlertsFixture,
  tenantHeader,
} from "./service-with-webhook-fixture.ts";

onEveryEngine("alert edge cases", (fixture) => {
  describe("when a problem ends", () => {
    it("a job from a grouped alert gets its own alert if it succeeds and then fails again", async () => {
      const scene = await startAlertsFixture(fixture);
      for (let i = 0; i < 21; i++) await scene.fail(`job-${i}`);
      await scene.advanceMinutes(1);
      expect(scene.alerts).toMatchObject([{ text: expect.stringMatching(/^21 jobs have failed/) }]);
      await scene.cron().run({ job: "job-7", occurrence: "first" }, () => {});
      await scene.advanceMinutes(17);
      const second = { job: "job-7", occurrence: "second", throwOnFailure: false };
      await scene.cron().run(second, () => Promise.reject(new Error("again")));
      await scene.advanceMinutes(1);
      expect(scene.alerts.slice(1)).toMatchObject([{ rule: "failed", name: "job-7" }]);
      expect(scene.resolved).toEqual([]);
    });

    it("a long-hold alert is resolved when the lease expires, even if the tenant has no other locks", async () => {
      const scene = await startAlertsFixture(fixture);
      await scene.locks("acme").acquire("report", { ttlMs: 62 * MINUTE_MS, renew: false });
      await sleep(60 * MINUTE_MS);
      await scene.advanceMinutes(1);
      expect(scene.alerts).toMatchObject([{ rule: "held", tenant: "acme" }]);
      await scene.advanceMinutes(11);
      expect(scene.resolved).toMatchObject([{ rule: "held", tenant: "acme" }]);
    });
  });

  describe("when a problem continues", () => {
    it("a failed job's alert stays open if the job misses its next scheduled run", async () => {
      const scene = await startAlertsFixture(fixture, {}, { overdue: false });
      const job = { job: "backup", occurrence: "first", schedule: "*/10 * * * *", throwOnFailure: false };
      await scene.cron().run(job, () => Promise.reject(new Error("no space left")));
      await scene.advanceMinutes(35);
      expect(scene.alerts).toMatchObject([{ rule: "failed", name: "backup" }]);
      expect(scene.resolved).toEqual([]);
      expect((await scene.call("GET", "/metrics")).text).toContain('holdfast_jobs_failed{tenant=""} 1');
    });

    it("a failed job's alert stays open in a large database if the job name has an unpaired surrogate", async () => {
      const scene = await startAlertsFixture(fixture);
      await scene.addOtherKeys(40_000);
      await scene.advanceMinutes(1);
      await scene.fail("backup \ud83d");
      await scene.advanceMinutes(35);
      expect([scene.alerts.length, scene.resolved.length]).toEqual([1, 0]);
    });

    it("a long-hold alert stays open while a new database scan hasn't reached the lock yet", async () => {
      const scene = await startAlertsFixture(fixture);
      await scene.locks().acquire("report", DAY_LONG_LEASE);
      await sleep(60 * MINUTE_MS);
      await scene.advanceMinutes(1);
      expect(scene.alerts).toMatchObject([{ rule: "held" }]);
      // Simulate a larger database, with a scan that hasn't reached the lock yet.
      const current = { startedAt: Date.now(), steps: 110, node: 0, cursor: "0", silent: 0 };
      await fixture.gateway.command("SET", `${scene.namespace}:svc:scan`, JSON.stringify({ current }));
      await scene.advanceMinutes(25);
      expect([scene.alerts.length, scene.resolved.length]).toEqual([1, 0]);
    });
  });

  describe("when a Redis key holds unreadable data", () => {
    it.each([
      ["arbitrary text", ["SET", "not a record"]],
      ["a Redis list", ["RPUSH", "x"]],
    ] as const)(
      "other locks are still listed and their lost leases reported if one lock's record is %s",
      async (_, [command, value]) => {
        const scene = await startAlertsFixture(fixture);
        for (const name of ["odd", "import"])
          await scene.call("POST", `/v1/locks/${name}/acquire`, { body: { ttlMs: 10_000 } });
        await fixture.gateway.command("DEL", `${scene.namespace}:{odd}`);
        await fixture.gateway.command(command, `${scene.namespace}:{odd}`, value);
        for (const query of ["", "sort=name", "details=true"])
          expect((await scene.call("GET", `/v1/locks?${query}`)).json.locks, query).toMatchObject([
            { name: "import" },
          ]);
        await scene.advanceMinutes(3);
        expect(scene.alerts).toContainEqual(expect.objectContaining({ rule: "loss", name: "import" }));
      },
    );

    it("a failed job is still reported if another job's key has the wrong type", async () => {
      const scene = await startAlertsFixture(fixture);
      await scene.fail("backup");
      await fixture.gateway.command("RPUSH", `${scene.namespace}:{cron:odd}:job`, "x");
      await scene.advanceMinutes(2);
      expect(scene.troubleEvents).toEqual([]);
      expect(scene.alerts).toMatchObject([{ rule: "failed", name: "backup" }]);
    });
  });

  it("logs an error if the lock history can't be processed, and sends the alert once it can", async () => {
    const scene = await startAlertsFixture(fixture);
    await fixture.gateway.command("SET", `${scene.namespace}:svc:holds`, "not a hash");
    await scene.call("POST", "/v1/locks/import/acquire", { body: { ttlMs: 10_000 } });
    await scene.advanceMinutes(20);
    expect(scene.troubleEvents.at(-1)).toMatchObject({ during: "alerting" });
    await fixture.gateway.command("DEL", `${scene.namespace}:svc:holds`);
    await scene.advanceMinutes(1);
    expect(scene.alerts).toMatchObject([{ rule: "loss", name: "import" }]);
  });

  it("metrics count all 100 jobs that fail together, even though only the latest failures are tracked", async () => {
    const scene = await startAlertsFixture(fixture, { alerts: undefined } as object);
    await scene.cron().run({ job: "other", occurrence: "first" }, () => {});
    await scene.call("GET", "/metrics");
    for (let i = 0; i < 100; i++) await scene.fail(`${"report-".repeat(15)}${i}`);
    expect((await scene.call("GET", "/metrics")).text).toContain('holdfast_jobs_failed{tenant=""} 100');
  });

  it("the operator's metrics count the expired lease of a tenant that sends no more requests", async () => {
    const scene = await startAlertsFixture(fixture, { alerts: undefined } as object);
    const headers = tenantHeader("acme");
    await scene.call("POST", "/v1/locks/import/acquire", { body: { ttlMs: 10_000 }, headers });
    await sleep(MINUTE_MS);
    const { text } = await scene.call("GET", "/metrics");
    expect(text).toContain('holdfast_lock_events_total{tenant="acme",type="expired"} 1');
  });

  it("a long hold is reported even if an earlier holder raised the fencing token with minFence", async () => {
    const scene = await startAlertsFixture(fixture);
    const { lease } = (await scene.call("POST", "/v1/locks/report/acquire", { body: {} })).json;
    const { name, owner, attemptId, ttlMs } = lease;
    const leases = [{ name, owner, attemptId, ttlMs, minFence: lease.fence + 600 * MINUTE_MS * 1000 }];
    await scene.call("POST", "/v1/leases/extend", { body: { leases } });
    await scene.call("POST", "/v1/locks/report/release", { body: { owner } });
    await scene.locks().acquire("report", DAY_LONG_LEASE);
    await sleep(60 * MINUTE_MS);
    await scene.advanceMinutes(1);
    expect(scene.alerts).toMatchObject([{ rule: "held", name: "report" }]);
  });

  it("extending leases accepts a minFence far ahead of the clock if the database issued that token", async () => {
    const scene = await startAlertsFixture(fixture);
    const acquire = async (name: string) => {
      const { lease } = (await scene.call("POST", `/v1/locks/${name}/acquire`, { body: {} })).json;
      return { name, owner: lease.owner, attemptId: lease.attemptId, ttlMs: 60_000 };
    };
    const held = [await acquire("first"), await acquire("second")];
    // Edit the record as if the database clock went back an hour after the lock was acquired.
    const key = `${scene.namespace}:{first}`;
    const { lastFence } = (await scene.call("GET", "/v1/locks/first")).json;
    const minFence = lastFence + 60 * MINUTE_MS * 1000;
    const record = String(await fixture.gateway.command("GET", key));
    await fixture.gateway.command("SET", key, record.replaceAll(String(lastFence), String(minFence)));
    const leases = held.map((lease) => ({ ...lease, minFence }));
    await scene.call("POST", "/v1/leases/extend", { body: { leases } });
    expect((await scene.call("GET", "/v1/locks/second")).json.holders).toMatchObject([{ fence: minFence }]);
  });

  it("a new Worker isolate reports a tenant's failed job on its first alert check", async () => {
    const scene = await startAlertsFixture(fixture);
    await scene.cron("acme").run({ job: "other", occurrence: "first" }, () => {});
    await scene.advanceMinutes(2);
    await scene.fail("backup", "acme");
    await sleep(MINUTE_MS);
    await scene.checkInNewIsolate();
    expect(scene.alerts).toMatchObject([{ rule: "failed", tenant: "acme" }]);
  });

  it.each([1, 12])(
    "a long-held semaphore permit is reported even with %i newer short-lived holders",
    async (count) => {
      const scene = await startAlertsFixture(fixture);
      const pool = scene.locks().semaphore("pool", { permits: 20 });
      await pool.acquire({ ...DAY_LONG_LEASE, metadata: { host: "stuck-1" } });
      await sleep(61 * MINUTE_MS);
      for (let i = 0; i < count; i++) await pool.acquire({ ttlMs: 10 * MINUTE_MS, renew: false });
      await scene.advanceMinutes(1);
      expect(scene.alerts).toMatchObject([
        { rule: "held", text: expect.stringContaining("1h 2m by stuck-1") },
      ]);
      const { text } = await scene.call("GET", "/metrics");
      expect(text).toMatch(/^holdfast_lock_longest_hold_seconds\{tenant=""\} 372\d/m);
      // A lock record lists only its 8 most recent holders, whose leases all expire during this wait.
      await scene.advanceMinutes(20);
      expect([scene.alerts.length, scene.resolved.length]).toEqual([1, 0]);
    },
  );

  it("an inactive tenant's monthly job is reported as overdue when locks are stored on a quorum", async () => {
    const nodes = [];
    for (let i = 0; i < 3; i++) {
      const node = await startVirtualGateway(TOKEN);
      onTestFinished(() => node.close());
      nodes.push({ url: node.url, token: TOKEN });
    }
    const scene = await startAlertsFixture(fixture, { nodes });
    const due = new Date(Date.now() + 60 * MINUTE_MS);
    const schedule = `${due.getUTCMinutes()} ${due.getUTCHours()} ${due.getUTCDate()} * *`;
    await scene.cron("acme").run({ job: "backup", occurrence: "first", schedule }, () => {});
    // The tenant last called the service almost a week ago.
    const activeAt = Date.now() - (7 * 24 * 60 - 10) * MINUTE_MS;
    await fixture.gateway.command("ZADD", `${scene.namespace}:svc:tenants`, activeAt, "acme");
    for (const pause of [0, 30, 120]) {
      await sleep(pause * MINUTE_MS);
      await scene.advanceMinutes(1);
    }
    expect(scene.troubleEvents).toEqual([]);
    expect(scene.alerts).toMatchObject([{ rule: "overdue", tenant: "acme", name: "backup" }]);
  });
});
