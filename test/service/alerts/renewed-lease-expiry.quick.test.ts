import { expect, it } from "vitest";
import type { LockEventBody } from "../../../packages/service/protocol/index.ts";
import type { LockServiceOptions } from "../../../packages/service/server/index.ts";
import { type Fixture, onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { type AlertsFixture, MINUTE_MS, startAlertsFixture } from "./service-with-webhook-fixture.ts";

// The service doesn't inspect a lock while renewing its lease. That must not cause missed, late, or misdated loss
// reports.

const TTL_MS = 15_000;
const RENEWAL_MS = 5000;
/** The release grace period plus the history polling interval. */
const FOUND_WITHIN_MS = 3000 + 15_000 + RENEWAL_MS;
/** An instance checks alerts on the first request after 55 seconds. */
const NEXT_CHECK_MS = MINUTE_MS + RENEWAL_MS;

type Call = AlertsFixture["call"];

async function hold(call: Call, name: string, ttlMs = TTL_MS, attemptId = `attempt-of-${name}`) {
  const { json } = await call("POST", `/v1/locks/${name}/acquire`, { body: { ttlMs, attemptId } });
  const { owner, fence } = json.lease;
  const body = { owner, attemptId, fence };
  const lease = {
    expiresAt: json.lease.expiresAt as number,
    release: () => call("POST", `/v1/locks/${name}/release`, { body }),
    async renewFor(ms: number) {
      for (const until = Date.now() + ms; Date.now() < until;) {
        await sleep(RENEWAL_MS);
        const answer = await call("POST", `/v1/locks/${name}/extend`, { body: { ...body, ttlMs } });
        lease.expiresAt = answer.json.lease.expiresAt;
      }
    },
  };
  return lease;
}

async function start(fixture: Fixture, more: Partial<LockServiceOptions> = {}) {
  const expired: Pick<LockEventBody, "name" | "at">[] = [];
  const scene = await startAlertsFixture(fixture, {
    onEvent: (event) => event.type === "lock" && event.event.type === "expired" && expired.push(event.event),
    ...more,
  });
  return { ...scene, expired };
}

const near = (time: number) => expect.closeTo(time, -2);

onEveryEngine("expiry detection while the service is renewing a lease", (fixture) => {
  it("reports the holder's crash at the next alert check, with the lease's final expiry time", async () => {
    const scene = await start(fixture);
    const editor = await hold(scene.call, "document");
    await editor.renewFor(3 * MINUTE_MS + 20_000);
    expect(scene.expired).toEqual([]);
    await scene.advanceMinutes(1);
    expect(scene.expired).toMatchObject([{ name: "document", at: near(editor.expiresAt) }]);
    expect(scene.alerts).toMatchObject([{ rule: "loss", name: "document" }]);
  });

  it("another instance reports the expiry time to within 30 seconds, even hours after the crash", async () => {
    const scene = await start(fixture);
    const editor = await hold(scene.call, "document");
    await editor.renewFor(3 * MINUTE_MS + 20_000);
    await sleep(180 * MINUTE_MS);
    await scene.startInstance()("GET", "/v1/history");
    expect(scene.expired).toHaveLength(1);
    const earlyMs = editor.expiresAt - (scene.expired[0]?.at ?? 0);
    expect(earlyMs).toBeGreaterThanOrEqual(0);
    expect(earlyMs).toBeLessThan(30_000);
  });

  it("detects other leases' expiries without extra delay, whether or not they were renewed", async () => {
    const scene = await start(fixture);
    const editor = await hold(scene.call, "document");
    const renewed = await hold(scene.call, "renewed");
    const unrenewed = await hold(scene.call, "unrenewed", 3 * MINUTE_MS);
    await Promise.all([editor.renewFor(MINUTE_MS), renewed.renewFor(MINUTE_MS)]);
    await editor.renewFor(renewed.expiresAt + FOUND_WITHIN_MS - Date.now());
    expect(scene.expired).toMatchObject([{ name: "renewed", at: near(renewed.expiresAt) }]);
    await editor.renewFor(unrenewed.expiresAt + FOUND_WITHIN_MS - Date.now());
    expect(scene.expired.slice(1)).toMatchObject([{ name: "unrenewed", at: near(unrenewed.expiresAt) }]);
  });

  it("reports a lease granted by another instance at the first alert check after it expires", async () => {
    const scene = await start(fixture);
    const editor = await hold(scene.call, "document");
    await editor.renewFor(3 * MINUTE_MS);
    const other = await hold(scene.startInstance(), "report", 2 * MINUTE_MS);
    await editor.renewFor(other.expiresAt + NEXT_CHECK_MS - Date.now());
    expect(scene.alerts).toMatchObject([{ rule: "loss", name: "report" }]);
  });

  it("reports the expiry even if the lease was held for longer than history.keepMs", async () => {
    const scene = await start(fixture, { history: { keepMs: MINUTE_MS } });
    const editor = await hold(scene.call, "document");
    await editor.renewFor(3 * MINUTE_MS);
    await sleep(FOUND_WITHIN_MS);
    await scene.call("GET", "/v1/history");
    expect(scene.expired).toMatchObject([{ name: "document", at: near(editor.expiresAt) }]);
  });

  it("doesn't apply a released lease's expiry time to a later lease with the same attemptId", async () => {
    const scene = await start(fixture);
    const first = await hold(scene.call, "document", 60 * MINUTE_MS);
    await first.renewFor(MINUTE_MS);
    await first.release();
    // The lock remembers only its latest attempts.
    for (let i = 0; i < 20; i++) await (await hold(scene.call, "document", TTL_MS, `attempt-${i}`)).release();
    const second = await hold(scene.call, "document");
    await scene.advanceMinutes(1);
    expect(scene.expired).toMatchObject([{ name: "document", at: near(second.expiresAt) }]);
  });
});
