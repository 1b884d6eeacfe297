import { expect, it } from "vitest";
import { readPage } from "../../../tools/costs/check-documented-figures.ts";
import { limitScansLikeUpstash } from "../../../tools/costs/upstash-scan-limit.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { DAY_LONG_LEASE, MINUTE_MS, startAlertsFixture } from "./service-with-webhook-fixture.ts";

const SORTED = "/v1/locks?sort=name";
const names = ({ json }: { json: { locks: { name: string }[] } }) => json.locks.map(({ name }) => name);

onEveryEngine("the lock service on a database with many unrelated keys", (fixture) => {
  const withoutAlerts = { alerts: undefined } as object;

  it.each([{}, { history: false } as const])(
    "lists a lock acquired through the service without another scan (options: %j)",
    async (options) => {
      const scene = await startAlertsFixture(fixture, { ...withoutAlerts, ...options });
      await scene.addOtherKeys(40_000);
      await scene.call("GET", SORTED);
      const scans = scene.count("SCAN");
      await scene.call("POST", "/v1/locks/new/acquire", { body: { ttlMs: MINUTE_MS } });
      expect(names(await scene.startInstance()("GET", SORTED))).toEqual(["new"]);
      expect(scene.count("SCAN")).toBe(scans);
    },
  );

  it("lists a lock acquired directly with the SDK after the next scan, and reports the scan time", async () => {
    const scene = await startAlertsFixture(fixture, withoutAlerts);
    await scene.addOtherKeys(40_000);
    const { scannedAt } = (await scene.call("GET", SORTED)).json;
    await scene.locks().acquire("direct", DAY_LONG_LEASE);
    await sleep(10_000);
    expect((await scene.call("GET", SORTED)).json).toMatchObject({ locks: [], scannedAt });
    await sleep(2 * MINUTE_MS);
    const later = await scene.call("GET", SORTED);
    expect(names(later)).toEqual(["direct"]);
    expect(later.json.scannedAt).toBeGreaterThan(scannedAt);
  });

  it.each([SORTED, "/v1/locks"])(
    "%s scans the documented number of keys per command if COUNT is limited as on Upstash",
    async (path) => {
      const [, figure = ""] =
        /([\d,]+)\s+keys/.exec(readPage("docs/reference/service.md").split("## Data freshness")[1] ?? "") ??
        [];
      const scene = await startAlertsFixture(fixture, withoutAlerts);
      using _scanLimit = limitScansLikeUpstash();
      await scene.addOtherKeys(20_000);
      await scene.locks().acquire("direct", DAY_LONG_LEASE);
      expect(names(await scene.call("GET", path))).toEqual(["direct"]);
      const scans = 20_000 / Number(figure.replaceAll(",", ""));
      // An unsorted list starts with smaller scans.
      expect(scene.count("SCAN")).toBeGreaterThanOrEqual(scans);
      expect(scene.count("SCAN")).toBeLessThanOrEqual(scans + 3);
    },
  );

  it("removes unused locks from the index and keeps held ones", async () => {
    const scene = await startAlertsFixture(fixture, withoutAlerts);
    await scene.addOtherKeys(40_000);
    await scene.call("POST", "/v1/locks/short/acquire", { body: { ttlMs: 1000 } });
    await scene.call("POST", "/v1/locks/long/acquire", { body: { ttlMs: 60 * MINUTE_MS } });
    await scene.call("GET", "/metrics");
    await sleep(3 * MINUTE_MS);
    await scene.call("GET", "/metrics");
    const index = `${scene.namespace}:svc:locks`;
    expect(await fixture.gateway.command("ZRANGE", index, 0, -1)).toEqual(["long", ""]);
    expect(await fixture.gateway.command("PTTL", index)).toBeGreaterThan(0);
  });

  it("reports incomplete results in metrics, lists, and the log until the first scan finishes", async () => {
    const scene = await startAlertsFixture(fixture);
    await scene.addOtherKeys(700_000);
    for (let i = 0; i < 20; i++) await scene.locks().acquire(`direct-${i}`, DAY_LONG_LEASE);
    const first = await scene.call("GET", "/metrics");
    expect(first.text).toContain('holdfast_locks_complete{tenant=""} 0');
    expect(first.requests).toBeLessThan(50);
    expect((await scene.call("GET", SORTED)).json.complete).toBe(false);
    await scene.advanceMinutes(1);
    expect(scene.troubleEvents).toMatchObject([
      { during: "alerting", reason: expect.stringContaining("alerts may miss locks") },
    ]);
    await scene.advanceMinutes(2);
    const { text } = await scene.call("GET", "/metrics");
    expect(text).toContain('holdfast_locks_complete{tenant=""} 1');
    expect(text).toContain('holdfast_locks_held{tenant=""} 20');
  }, 120_000);

  it("scans only once if multiple instances list locks concurrently", async () => {
    const scene = await startAlertsFixture(fixture, withoutAlerts);
    await scene.addOtherKeys(40_000);
    await scene.call("GET", SORTED);
    const onePass = scene.count("SCAN");
    await sleep(2 * MINUTE_MS);
    await Promise.all([1, 2, 3].map(() => scene.startInstance()("GET", SORTED)));
    expect(scene.count("SCAN")).toBeGreaterThan(onePass);
    // The service's own keys can add a step.
    expect(scene.count("SCAN")).toBeLessThanOrEqual(2 * onePass + 1);
  });

  it("includes a lock just acquired with the SDK in a single-page unsorted list", async () => {
    const scene = await startAlertsFixture(fixture, withoutAlerts);
    await scene.addOtherKeys(100_000);
    await scene.call("GET", SORTED);
    await scene.locks().acquire("direct", DAY_LONG_LEASE);
    const page = await scene.call("GET", "/v1/locks");
    expect([names(page), page.json.cursor]).toEqual([["direct"], undefined]);
  });

  it("defers the alert check to the next request if the current one waited a long time for a lock", async () => {
    const scene = await startAlertsFixture(fixture);
    await scene.addOtherKeys(40_000);
    await scene.locks().acquire("busy", { ...DAY_LONG_LEASE, ttlMs: MINUTE_MS });
    const waited = await scene.call("POST", "/v1/locks/busy/acquire", { body: { waitMs: 25_000 } });
    expect([waited.status, scene.count("SCAN")]).toEqual([409, 0]);
    await scene.call("GET", "/healthz");
    expect(scene.count("SCAN")).toBeGreaterThan(0);
  });

  it("averages at most about one SCAN call every two minutes across three instances", async () => {
    const scene = await startAlertsFixture(fixture);
    await scene.addOtherKeys(40_000);
    const instances = [scene.call, scene.startInstance(), scene.startInstance()];
    for (let i = 0; i < 60; i++)
      for (const call of instances) {
        await sleep(MINUTE_MS / 3);
        await call("GET", "/healthz");
      }
    // Allow 5 extra steps for a scan that just started and hasn't yet been offset by a pause.
    expect(scene.count("SCAN")).toBeLessThanOrEqual(30 + 5);
    expect(scene.count("SCAN")).toBeGreaterThan(10);
  });
});
