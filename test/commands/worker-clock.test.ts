import { expect, inject, it } from "vitest";
import { faultyFetch } from "../../packages/dev/testing/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { workerTime } from "../support/worker-clock.ts";

onEveryEngine("on the clock of a deployed Worker", (fixture) => {
  function worker() {
    const network = faultyFetch();
    const { clock, fetch, compute } = workerTime(network.fetch);
    const store = restStore({ url: fixture.gateway.url, token: TOKEN, clock, fetch });
    return { locks: createLocks({ store, clock }), compute, network };
  }

  it.each([1000, 4990, 6000, 20_000, 290_000])(
    "a healthy database answers after %i ms of computing",
    async (ms) => {
      const { locks, compute } = worker();
      compute(ms);
      expect(await locks.request(fixture.name(), () => "done")).toBe("done");
      compute(ms);
      const lease = await locks.tryAcquire(fixture.name());
      expect(await lease?.release()).toBe("released");
      compute(ms);
      expect((await locks.inspect(fixture.name())).holders).toEqual([]);
    },
  );

  it("several calls at once succeed after 20 seconds of computing", async () => {
    const { locks, compute } = worker();
    compute(20_000);
    const results = await Promise.all([1, 2, 3].map((n) => locks.request(fixture.name(), () => n)));
    expect(results).toEqual([1, 2, 3]);
  });

  it.each([false, true])("a silent database is reported in time (abort ignored: %s)", async (ignoreAbort) => {
    const { locks, compute, network } = worker();
    network.fail({ action: "hang", times: Number.POSITIVE_INFINITY, ignoreAbort });
    compute(20_000);
    const started = Date.now();
    await expect(locks.tryAcquire(fixture.name(), { ttlMs: 6000 })).rejects.toMatchObject({
      code: "unavailable",
    });
    // In real time, a stall of the machine looks like more computing, which earns another try.
    if (inject("time") === "virtual") expect(Date.now() - started).toBeLessThan(6000);
    network.clear();
  });
});
