import { expect, it } from "vitest";
import { createLocks, LockLostError, restStore } from "../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { simulateWorkerTime } from "../support/simulated-worker-clock.ts";

// Follows the Cloudflare Workers page's advice for long computations, on a deployed Worker's frozen clock.

onEveryEngine("computing under a lock in a deployed Worker", (f) => {
  function computeThenExtend(computationsMs: number[], options: { ttlMs?: number }) {
    const worker = simulateWorkerTime(fetch, 150);
    const { clock } = worker;
    const store = restStore({ url: f.gateway.url, token: TOKEN, fetch: worker.fetch, clock });
    return createLocks({ store, clock }).request(f.name(), options, async (lease) => {
      for (const ms of computationsMs) await worker.block(ms);
      await lease.extend();
      return "still held";
    });
  }

  it.each([
    [[50], {}],
    [[5000, 5000, 5000], {}],
    [[2500, 2500], { ttlMs: 10_000 }],
    [[20_000, 20_000, 20_000], { ttlMs: 120_000 }],
  ])("keeps the lock through computations of %j ms with the options %j", async (computationsMs, options) => {
    expect(await computeThenExtend(computationsMs, options)).toBe("still held");
  });

  it("finds out from extend() that the lock is lost if the total exceeds the TTL", async () => {
    await expect(computeThenExtend([45_000], { ttlMs: 40_000 })).rejects.toBeInstanceOf(LockLostError);
  });
});
