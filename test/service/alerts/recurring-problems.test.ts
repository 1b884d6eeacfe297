import { expect, it } from "vitest";
import { restStore } from "../../../packages/sdk/core/index.ts";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { DAY_LONG_LEASE, MINUTE_MS, startAlertsFixture } from "./service-with-webhook-fixture.ts";

onEveryEngine("alerts for recurring problems", (fixture) => {
  it.each([1, 3])(
    "a semaphore's long-hold alert is resolved while %i newer holders remain, and their long hold is reported",
    async (count) => {
      const scene = await startAlertsFixture(fixture);
      const pool = scene.locks().semaphore("pool", { permits: 20 });
      const first = await pool.acquire({ ...DAY_LONG_LEASE, metadata: { host: "stuck-1" } });
      await sleep(61 * MINUTE_MS);
      await scene.advanceMinutes(1);
      for (let i = 0; i < count; i++)
        await pool.acquire({ ...DAY_LONG_LEASE, metadata: { host: "stuck-2" } });
      await first.release();
      await scene.advanceMinutes(6);
      expect(scene.resolved).toMatchObject([{ text: expect.stringContaining("stuck-1") }]);
      await sleep(55 * MINUTE_MS);
      await scene.advanceMinutes(1);
      expect(scene.alerts.map(({ text }) => /stuck-\d/.exec(text)?.[0])).toEqual(["stuck-1", "stuck-2"]);
    },
  );

  it("successive long holds of a semaphore get different alert IDs, so receivers don't drop them as duplicates", async () => {
    const scene = await startAlertsFixture(fixture);
    for (let i = 0; i < 2; i++) {
      const lease = await scene.locks().semaphore("pool", { permits: 20 }).acquire(DAY_LONG_LEASE);
      await sleep(61 * MINUTE_MS);
      await scene.advanceMinutes(1);
      await lease.release();
      await scene.advanceMinutes(6);
    }
    const ids = scene.alerts.map(({ id }) => id);
    expect(new Set(ids).size).toBe(2);
    expect(scene.resolved.map(({ id }) => id)).toEqual(ids);
  });

  it("a success resolves a job's alert even if it's running at every check, and its next failure is reported", async () => {
    const scene = await startAlertsFixture(fixture);
    await scene.fail("sync");
    await scene.advanceMinutes(1);
    const run = (occurrence: string, work: () => Promise<void>) =>
      scene.cron().run({ job: "sync", occurrence, throwOnFailure: false }, work);
    await run("second", () => scene.advanceMinutes(17));
    expect(scene.resolved).toEqual([]);
    await run("third", () => scene.advanceMinutes(17));
    expect(scene.resolved).toMatchObject([{ rule: "failed", name: "sync" }]);
    await run("fourth", () => Promise.reject(new Error("no route")));
    await scene.advanceMinutes(1);
    expect(scene.alerts.slice(1)).toMatchObject([{ text: expect.stringContaining("no route") }]);
  });

  it.each([0, 14])(
    "a job that crashes on every run gets one alert, with %i skipped deliveries per run",
    async (skips) => {
      const scene = await startAlertsFixture(fixture);
      /** Starts a run whose process never reaches the database again. */
      async function crash(occurrence: string) {
        let isDead = false;
        const store = restStore({
          url: fixture.gateway.url,
          token: TOKEN,
          fetch: (input, init) => (isDead ? Promise.reject(new Error("killed")) : fetch(input, init)),
        });
        const job = { job: "sync", occurrence, ttlMs: 1.5 * MINUTE_MS };
        const run = createCron({ store, namespace: scene.namespace }).run(job, () => {
          isDead = true;
          return sleep(MINUTE_MS).then(() => {});
        });
        run.catch(() => {});
        await sleep(1000);
        for (let i = 0; i < skips; i++)
          await scene.cron().run({ ...job, occurrence: `${occurrence}-${i}` }, () => {});
        await scene.advanceMinutes(1);
        const { text } = await scene.call("GET", "/metrics");
        await sleep(MINUTE_MS);
        return /^holdfast_jobs_failed\{tenant=""\} (\d)$/m.exec(text)?.[1];
      }
      const failed = [];
      for (let i = 0; i < 12; i++) failed.push(await crash(`crash-${i}`));
      expect([failed[0], failed.at(-1)]).toEqual(["0", "1"]);
      expect(scene.alerts).toMatchObject([{ rule: "failed", text: expect.stringContaining("cut off") }]);
      expect(scene.resolved).toEqual([]);

      await scene.cron().run({ job: "sync", occurrence: "mended" }, () => {});
      await scene.cron().run({ job: "sync", occurrence: "next" }, () => scene.advanceMinutes(17));
      expect([scene.alerts.length, scene.resolved.length]).toEqual([1, 1]);
    },
  );

  it("a long-wait alert keeps the same webhook-id across retries, even if database latency varies", async () => {
    const scene = await startAlertsFixture(fixture);
    await scene.locks().acquire("report", DAY_LONG_LEASE);
    const stop = new AbortController();
    const waiting = scene.locks().acquire("report", { waitMs: 60 * MINUTE_MS, signal: stop.signal });
    const send = globalThis.fetch;
    const ids: string[] = [];
    globalThis.fetch = async (input, init) => {
      const id = new Headers(init?.headers).get("webhook-id");
      if (id !== null) ids.push(id);
      const answer = id === null ? await send(input, init) : new Response(null, { status: 500 });
      await sleep(3 * ids.length);
      return answer;
    };
    await scene.advanceMinutes(8);
    stop.abort();
    await expect(waiting).rejects.toThrow();
    expect(ids.length).toBeGreaterThan(1);
    expect(new Set(ids).size).toBe(1);
  });
});
