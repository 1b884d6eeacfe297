import { expect, it } from "vitest";
import { faultyFetch } from "../../../packages/dev/testing/index.ts";
import { createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { simulateWorkerTime } from "../../support/simulated-worker-clock.ts";

onEveryEngine("in a deployed Worker, whose clock stops during CPU work", (fixture) => {
  function worker() {
    const network = faultyFetch();
    const { clock, fetch, compute } = simulateWorkerTime(network.fetch);
    const store = restStore({ url: fixture.gateway.url, token: TOKEN, clock, fetch });
    return { locks: createLocks({ store, clock }), compute, network, fetch };
  }

  it.each([1000, 6000, 20_000])(
    "request() with a 25-second waitMs succeeds after %i ms of CPU work",
    async (ms) => {
      const { locks, compute } = worker();
      compute(ms);
      const requests = [1, 2, 3].map((n) => locks.request(fixture.name(), { waitMs: 25_000 }, () => n));
      expect(await Promise.all(requests)).toEqual([1, 2, 3]);
    },
  );

  it("acquires and releases a free lock after CPU work that took longer than waitMs", async () => {
    const { locks, compute } = worker();
    const name = fixture.name();
    compute(12_000);
    expect(await (await locks.acquire(name)).release()).toBe("released");
    expect(await locks.request(name, () => "done")).toBe("done");
  });

  it("request() succeeds after 290 seconds of CPU work if another fetch has updated the clock", async () => {
    const { locks, compute, fetch } = worker();
    compute(290_000);
    await (await fetch(fixture.gateway.url)).text();
    expect(await locks.request(fixture.name(), () => "done")).toBe("done");
  });

  it.each([false, true])(
    "tryAcquire rejects within the TTL if the database doesn't respond (abort ignored: %s)",
    async (ignoreAbort) => {
      const { locks, compute, network } = worker();
      network.fail({ action: "hang", times: Number.POSITIVE_INFINITY, ignoreAbort });
      compute(20_000);
      const started = Date.now();
      await expect(locks.tryAcquire(fixture.name(), { ttlMs: 6000 })).rejects.toMatchObject({
        code: "unavailable",
      });
      expect(Date.now() - started).toBeLessThan(6000);
      network.clear();
    },
  );
});
