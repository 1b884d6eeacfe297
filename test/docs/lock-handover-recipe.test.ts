import { expect, it, vi } from "vitest";
import type { Lease } from "../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "./fault-injection/mock-external-service.ts";
import { loadSample, QUIET, useEmptyDatabase } from "./recipe-helpers.ts";

const sample = await loadSample("locks-adopt");

onEveryEngine("the locks guide's background job", (f) => {
  useEmptyDatabase(f);

  async function handOver() {
    const [worker, otherWorker] = [await sample(QUIET), await sample(QUIET)];
    const { locks } = f.client();
    const lease = await locks.acquire(f.name(), { ttlMs: 60_000 });
    const holderFences: number[] = [];
    /** Outlasts the TTL, and then records who holds the lock. */
    const work = vi.fn(async (_: Lease) => {
      await sleep(70_000);
      holderFences.push(...(await locks.inspect(lease.name)).holders.map(({ fence }) => fence));
    });
    return { worker, otherWorker, locks, lease, message: JSON.stringify(lease), work, holderFences };
  }

  it("works under the route's lease and releases it if the job starts in time", async () => {
    const { worker, locks, lease, message, work, holderFences } = await handOver();
    await sleep(59_000);
    await worker.runJob(message, work);
    expect(holderFences).toEqual([lease.fence]);
    expect((await locks.inspect(lease.name)).held).toBe(false);
  });

  it.each([61_000, 86_400_000])("acquires the lock again if the job starts after %i ms", async (delayMs) => {
    const { worker, lease, message, work, holderFences } = await handOver();
    await sleep(delayMs);
    await worker.runJob(message, work);
    expect(holderFences).toEqual([work.mock.lastCall?.[0].fence]);
    expect(holderFences[0]).toBeGreaterThan(lease.fence);
  });

  it("does the work under the lock if the job is retried after a failure", async () => {
    const { worker, message, work, holderFences } = await handOver();
    await expect(worker.runJob(message, () => Promise.reject(new Error("503")))).rejects.toThrow("503");
    await worker.runJob(message, work);
    expect(holderFences).toEqual([work.mock.lastCall?.[0].fence]);
  });

  it("doesn't run a late job while someone else holds the lock", async () => {
    const { worker, locks, lease, message, work } = await handOver();
    await sleep(61_000);
    await using _next = await locks.acquire(lease.name);
    await expect(worker.runJob(message, work)).rejects.toMatchObject({ code: "timeout" });
    expect(work).not.toHaveBeenCalled();
  });

  it("lets only one of two workers that receive the message use the route's lease", async () => {
    const { worker, otherWorker, lease, message, work } = await handOver();
    await Promise.allSettled([worker.runJob(message, work), otherWorker.runJob(message, work)]);
    expect(work).toHaveBeenCalledOnce();
    await otherWorker.runJob(message, work);
    expect(work.mock.calls.map(([{ fence }]) => fence === lease.fence)).toEqual([true, false]);
  });

  it("doesn't run a duplicate that arrives 65 minutes into a 70-minute job", async () => {
    const { worker, otherWorker, message, work } = await handOver();
    const running = worker.runJob(message, () => sleep(70 * 60_000));
    await sleep(65 * 60_000);
    await expect(otherWorker.runJob(message, work)).rejects.toMatchObject({ code: "timeout" });
    expect(work).not.toHaveBeenCalled();
    await running;
  });
});
