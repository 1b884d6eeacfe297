import { describe, expect, it, onTestFinished } from "vitest";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { startVirtualGateway } from "../../support/virtual-time/gateway.ts";
import { FOR_A_DAY, inTenant, MINUTE_MS, sleep, startScene } from "./fixture.ts";

onEveryEngine("alerts have no blind spots", (fixture) => {
  describe("a problem is over", () => {
    it("for one job of many that were reported together, so that its next failure is reported", async () => {
      const scene = await startScene(fixture);
      for (let i = 0; i < 21; i++) await scene.fail(`job-${i}`);
      await scene.minutes(1);
      expect(scene.alerts).toMatchObject([{ text: expect.stringMatching(/^21 jobs have failed/) }]);
      await scene.cron().run({ job: "job-7", occurrence: "first" }, () => {});
      await scene.minutes(17);
      const second = { job: "job-7", occurrence: "second", throwOnFailure: false };
      await scene.cron().run(second, () => Promise.reject(new Error("again")));
      await scene.minutes(1);
      expect(scene.alerts.slice(1)).toMatchObject([{ rule: "failed", name: "job-7" }]);
      expect(scene.resolved).toEqual([]);
    });

    it("when the only lease of a tenant expires, although nothing of the tenant is left", async () => {
      const scene = await startScene(fixture);
      await scene.locks("acme").acquire("report", { ttlMs: 62 * MINUTE_MS, renew: false });
      await sleep(60 * MINUTE_MS);
      await scene.minutes(1);
      expect(scene.alerts).toMatchObject([{ rule: "held", tenant: "acme" }]);
      await scene.minutes(11);
      expect(scene.resolved).toMatchObject([{ rule: "held", tenant: "acme" }]);
    });
  });

  describe("a problem is not over", () => {
    it("when a failed job misses its next time", async () => {
      const scene = await startScene(fixture, {}, { overdue: false });
      const job = { job: "backup", occurrence: "first", schedule: "*/10 * * * *", throwOnFailure: false };
      await scene.cron().run(job, () => Promise.reject(new Error("no space left")));
      await scene.minutes(35);
      expect(scene.alerts).toMatchObject([{ rule: "failed", name: "backup" }]);
      expect(scene.resolved).toEqual([]);
      expect((await scene.call("GET", "/metrics")).text).toContain('holdfast_jobs_failed{tenant=""} 1');
    });

    it("when all jobs are read again in a large database, and the job's name has half an emoji", async () => {
      const scene = await startScene(fixture);
      await scene.addOtherKeys(40_000);
      await scene.minutes(1);
      await scene.fail("backup \ud83d");
      await scene.minutes(35);
      expect([scene.alerts.length, scene.resolved.length]).toEqual([1, 0]);
    });

    it("while the scan has not found its lock again", async () => {
      const scene = await startScene(fixture);
      await scene.locks().acquire("report", FOR_A_DAY);
      await sleep(60 * MINUTE_MS);
      await scene.minutes(1);
      expect(scene.alerts).toMatchObject([{ rule: "held" }]);
      // Simulate a larger database, with a scan that hasn't reached the lock yet.
      const current = { startedAt: Date.now(), steps: 110, node: 0, cursor: "0", silent: 0 };
      await fixture.gateway.command("SET", `${scene.namespace}:svc:scan`, JSON.stringify({ current }));
      await scene.minutes(25);
      expect([scene.alerts.length, scene.resolved.length]).toEqual([1, 0]);
    });
  });

  describe("a name that cannot be read", () => {
    it.each([
      ["other text", ["SET", "not a record"]],
      ["a list", ["RPUSH", "x"]],
    ] as const)(
      "with %s in place of its record stops no other loss, and no list",
      async (_, [command, value]) => {
        const scene = await startScene(fixture);
        for (const name of ["odd", "import"])
          await scene.call("POST", `/v1/locks/${name}/acquire`, { body: { ttlMs: 10_000 } });
        await fixture.gateway.command("DEL", `${scene.namespace}:{odd}`);
        await fixture.gateway.command(command, `${scene.namespace}:{odd}`, value);
        for (const query of ["", "sort=name", "details=true"])
          expect((await scene.call("GET", `/v1/locks?${query}`)).json.locks, query).toMatchObject([
            { name: "import" },
          ]);
        await scene.minutes(3);
        expect(scene.alerts).toContainEqual(expect.objectContaining({ rule: "loss", name: "import" }));
      },
    );

    it("stops no other job", async () => {
      const scene = await startScene(fixture);
      await scene.fail("backup");
      await fixture.gateway.command("RPUSH", `${scene.namespace}:{cron:odd}:job`, "x");
      await scene.minutes(2);
      expect(scene.troubles).toEqual([]);
      expect(scene.alerts).toMatchObject([{ rule: "failed", name: "backup" }]);
    });
  });

  it("the log says so if the history cannot be processed", async () => {
    const scene = await startScene(fixture);
    await fixture.gateway.command("SET", `${scene.namespace}:svc:holds`, "not a hash");
    await scene.call("POST", "/v1/locks/import/acquire", { body: { ttlMs: 10_000 } });
    await scene.minutes(20);
    expect(scene.troubles.at(-1)).toMatchObject({ during: "alerting" });
    await fixture.gateway.command("DEL", `${scene.namespace}:svc:holds`);
    await scene.minutes(1);
    expect(scene.alerts).toMatchObject([{ rule: "loss", name: "import" }]);
  });

  it("all of many jobs that fail at once are counted, although only the latest failures are noted", async () => {
    const scene = await startScene(fixture, { alerts: undefined } as object);
    await scene.cron().run({ job: "other", occurrence: "first" }, () => {});
    await scene.call("GET", "/metrics");
    for (let i = 0; i < 100; i++) await scene.fail(`${"report-".repeat(15)}${i}`);
    expect((await scene.call("GET", "/metrics")).text).toContain('holdfast_jobs_failed{tenant=""} 100');
  });

  it("the operator's metrics count the expired lease of a tenant that sends no further request", async () => {
    const scene = await startScene(fixture, { alerts: undefined } as object);
    const headers = inTenant("acme");
    await scene.call("POST", "/v1/locks/import/acquire", { body: { ttlMs: 10_000 }, headers });
    await sleep(MINUTE_MS);
    const { text } = await scene.call("GET", "/metrics");
    expect(text).toContain('holdfast_lock_events_total{tenant="acme",type="expired"} 1');
  });

  it("a holder cannot hide the long holds of later ones by raising the fencing token", async () => {
    const scene = await startScene(fixture);
    const { lease } = (await scene.call("POST", "/v1/locks/report/acquire", { body: {} })).json;
    const { name, owner, attemptId, ttlMs } = lease;
    const leases = [{ name, owner, attemptId, ttlMs, minFence: lease.fence + 600 * MINUTE_MS * 1000 }];
    await scene.call("POST", "/v1/leases/extend", { body: { leases } });
    await scene.call("POST", "/v1/locks/report/release", { body: { owner } });
    await scene.locks().acquire("report", FOR_A_DAY);
    await sleep(60 * MINUTE_MS);
    await scene.minutes(1);
    expect(scene.alerts).toMatchObject([{ rule: "held", name: "report" }]);
  });

  it("names still get a common token if the database has given one that is far ahead", async () => {
    const scene = await startScene(fixture);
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

  it("a new isolate reports the failure of a tenant's job at its first check", async () => {
    const scene = await startScene(fixture);
    await scene.cron("acme").run({ job: "other", occurrence: "first" }, () => {});
    await scene.minutes(2);
    await scene.fail("backup", "acme");
    await sleep(MINUTE_MS);
    await scene.checkInNewIsolate();
    expect(scene.alerts).toMatchObject([{ rule: "failed", tenant: "acme" }]);
  });

  it.each([1, 12])("a long hold of a semaphore is not hidden by %i short ones", async (count) => {
    const scene = await startScene(fixture);
    const pool = scene.locks().semaphore("pool", { permits: 20 });
    await pool.acquire({ ...FOR_A_DAY, metadata: { host: "stuck-1" } });
    await sleep(61 * MINUTE_MS);
    for (let i = 0; i < count; i++) await pool.acquire({ ttlMs: 10 * MINUTE_MS, renew: false });
    await scene.minutes(1);
    expect(scene.alerts).toMatchObject([
      { rule: "held", text: expect.stringContaining("62 min by stuck-1") },
    ]);
    const { text } = await scene.call("GET", "/metrics");
    expect(text).toMatch(/^holdfast_lock_longest_hold_seconds\{tenant=""\} 372\d/m);
    // A lock record lists only its 8 most recent holders, whose leases all expire during this wait.
    await scene.minutes(20);
    expect([scene.alerts.length, scene.resolved.length]).toEqual([1, 0]);
  });

  it("a tenant with only a rare job is still watched if the locks are on several nodes", async () => {
    const nodes = [];
    for (let i = 0; i < 3; i++) {
      const node = await startVirtualGateway(TOKEN);
      onTestFinished(() => node.close());
      nodes.push({ url: node.url, token: TOKEN });
    }
    const scene = await startScene(fixture, { nodes });
    const due = new Date(Date.now() + 60 * MINUTE_MS);
    const schedule = `${due.getUTCMinutes()} ${due.getUTCHours()} ${due.getUTCDate()} * *`;
    await scene.cron("acme").run({ job: "backup", occurrence: "first", schedule }, () => {});
    // The tenant last called the service almost a week ago.
    const activeAt = Date.now() - (7 * 24 * 60 - 10) * MINUTE_MS;
    await fixture.gateway.command("ZADD", `${scene.namespace}:svc:tenants`, activeAt, "acme");
    for (const pause of [0, 30, 120]) {
      await sleep(pause * MINUTE_MS);
      await scene.minutes(1);
    }
    expect(scene.troubles).toEqual([]);
    expect(scene.alerts).toMatchObject([{ rule: "overdue", tenant: "acme", name: "backup" }]);
  });
});
