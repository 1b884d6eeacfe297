import { expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import {
  type AlertsFixture,
  DAY_LONG_LEASE,
  MINUTE_MS,
  startAlertsFixture,
} from "./service-with-webhook-fixture.ts";

const SHORT = { ttlMs: 10 * MINUTE_MS, renew: false } as const;

async function addHolders(scene: AlertsFixture, name: string, count: number, lease: object = SHORT) {
  const pool = scene.locks().semaphore(name, { permits: 200 });
  for (let i = 0; i < count; i++) await pool.acquire(lease);
}

async function readComplete(scene: AlertsFixture) {
  const { text } = await scene.call("GET", "/metrics");
  return /^holdfast_locks_complete\{tenant=""\} (\d)$/m.exec(text)?.[1];
}

onEveryEngine("long-hold checks on shared locks that can't all be inspected", (fixture) => {
  it.each([
    { what: "101 holders", locks: 1, holders: 101 },
    { what: "51 shared locks", locks: 51, holders: 2 },
  ])(
    "an incomplete check is logged once and shown in metrics for as long as there are $what",
    async ({ locks, holders }) => {
      const scene = await startAlertsFixture(fixture);
      for (let i = 0; i < locks; i++) await addHolders(scene, `pool-${i}`, holders);
      await scene.advanceMinutes(1);
      expect(await readComplete(scene)).toBe("0");
      expect(scene.troubleEvents).toMatchObject([
        { during: "alerting", reason: expect.stringContaining("oldest holder of 1 shared lock,") },
      ]);
      await sleep(SHORT.ttlMs);
      await scene.advanceMinutes(1);
      expect([await readComplete(scene), scene.troubleEvents.length]).toEqual(["1", 1]);
    },
  );

  it("the check is complete with up to 100 holders per lock and 50 shared locks", async () => {
    const scene = await startAlertsFixture(fixture);
    for (let i = 0; i < 50; i++) await addHolders(scene, `pool-${i}`, i === 0 ? 100 : 2);
    await scene.advanceMinutes(1);
    expect([await readComplete(scene), scene.troubleEvents]).toEqual(["1", []]);
  });

  it("an alert stays open while its lock can't be inspected, but other alerts are still resolved", async () => {
    const scene = await startAlertsFixture(fixture);
    await addHolders(scene, "stuck", 1, DAY_LONG_LEASE);
    const report = await scene.locks().acquire("report", DAY_LONG_LEASE);
    await sleep(60 * MINUTE_MS);
    await scene.advanceMinutes(1);
    // These push the stuck holder out of the record, and expire.
    await addHolders(scene, "stuck", 8);
    await report.release();
    const send = globalThis.fetch;
    globalThis.fetch = async (input, init) =>
      String(init?.body).includes("{stuck}:holders")
        ? Response.json({ error: "ERR busy" }, { status: 400 })
        : send(input, init);
    await sleep(SHORT.ttlMs);
    await scene.advanceMinutes(1);
    expect(scene.alerts.length).toBe(2);
    expect(scene.resolved.map(({ name }) => name)).toEqual(["report"]);
  });
});
