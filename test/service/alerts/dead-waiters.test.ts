import { expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { DAY_LONG_LEASE, MINUTE_MS, startAlertsFixture } from "./service-with-webhook-fixture.ts";

onEveryEngine("alerts and metrics with dead waiters in the queue", (fixture) => {
  /** Acquires each lock and queues waiters that never open their streams. */
  async function startWithDead(names: readonly string[], waiters: number) {
    const scene = await startAlertsFixture(fixture, {}, { waitedMs: MINUTE_MS });
    const setUp = scene.startInstance();
    for (const name of names) {
      await scene.locks().acquire(name, DAY_LONG_LEASE);
      for (let i = 0; i < waiters; i++) {
        const inQueue = { channel: `wake:${"c".repeat(22)}`, nonce: `nonce-of-${i}`, forMs: 10 * MINUTE_MS };
        const body = { inQueue, attemptId: `attempt-${i}`, owner: `owner-of-${i}` };
        expect((await setUp("POST", `/v1/locks/${name}/acquire`, { body })).status).toBe(202);
      }
    }
    return scene;
  }
  const sixty = Array.from({ length: 60 }, (_, i) => `import-${i}`);

  it("sends no alert if 60 locks each have one dead waiter", async () => {
    const scene = await startWithDead(sixty, 1);
    await scene.advanceMinutes(2);
    expect(scene.alerts).toEqual([]);
    expect((await scene.call("GET", "/v1/stuck")).json.locks).toMatchObject({
      waiting: 0,
      uncheckedQueues: 0,
    });
  });

  it("counts dead waiters in unchecked queues as waiting, and reports how many queues are unchecked", async () => {
    const scene = await startWithDead(sixty, 1);
    await sleep(10_000);
    expect((await scene.call("GET", "/v1/stuck")).json.locks).toMatchObject({
      waiting: 10,
      uncheckedQueues: 10,
    });
    expect((await scene.call("GET", "/metrics")).text).toContain(
      'holdfast_locks_unchecked_queues{tenant=""} 10',
    );
  });

  it("reports a long wait by a live waiter queued behind 100 dead ones", async () => {
    const scene = await startWithDead(["import"], 100);
    const leaving = new AbortController();
    const waiting = scene.locks().acquire("import", { waitMs: 10 * MINUTE_MS, signal: leaving.signal });
    await scene.advanceMinutes(2);
    leaving.abort();
    await expect(waiting).rejects.toThrow();
    expect(scene.alerts).toMatchObject([{ rule: "waited", name: "import" }]);
  });
});
