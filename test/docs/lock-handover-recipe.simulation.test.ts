import { expect, it, vi } from "vitest";
import { createLocks, type Lease, restStore } from "../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { loadSample, QUIET, useEmptyDatabase } from "./recipe-helpers.ts";

const sample = await loadSample("locks-adopt");

onEveryEngine("the handover guide's background job", (f) => {
  useEmptyDatabase(f);

  async function handOver({ ttlMs = 60_000, renew = false } = {}) {
    const [worker, otherWorker] = [await sample(QUIET), await sample(QUIET)];
    const { locks } = f.client();
    const lease = await locks.acquire(f.name(), { ttlMs, renew });
    const holderFences: number[] = [];
    /** Outlasts the TTL, and then records who holds the lock. */
    const work = vi.fn(async (_: Lease) => {
      await sleep(70_000);
      holderFences.push(...(await locks.inspect(lease.name)).holders.map(({ fence }) => fence));
    });
    return {
      worker,
      otherWorker,
      locks,
      lease,
      message: JSON.stringify(lease.handOver()),
      work,
      holderFences,
    };
  }

  it.each([0, 59_000, 61_000, 86_400_000])(
    "works under the lock if the job starts after %i ms",
    async (delayMs) => {
      const { worker, locks, lease, message, work, holderFences } = await handOver();
      await sleep(delayMs);
      await worker.runJob(message, work);
      expect(holderFences).toEqual([work.mock.lastCall?.[0].fence]);
      expect(holderFences[0]).toBeGreaterThan(lease.fence);
      expect((await locks.inspect(lease.name)).held).toBe(false);
    },
  );

  it("starts right away if the route keeps renewing its lease", async () => {
    const { worker, message } = await handOver({ renew: true });
    const startedAt = Date.now();
    await worker.runJob(message, async () => expect(Date.now() - startedAt).toBeLessThan(1000));
    expect.assertions(1);
  });

  it("does the work under the lock if the job is retried after a failure", async () => {
    const { worker, message, work, holderFences } = await handOver();
    await expect(worker.runJob(message, () => Promise.reject(new Error("503")))).rejects.toThrow("503");
    await worker.runJob(message, work);
    expect(holderFences).toEqual([work.mock.lastCall?.[0].fence]);
  });

  it("retries a crashed job within 30 seconds if the route's lease was for an hour", async () => {
    const { otherWorker, message } = await handOver({ ttlMs: 3_600_000 });
    const never = () => new Promise<never>(() => {});
    let crashedAt: number | undefined;
    const send: typeof fetch = (...request) => (crashedAt === undefined ? fetch(...request) : never());
    const store = restStore({ url: f.gateway.url, token: TOKEN, fetch: send });
    const holdfast = { createLocks: () => createLocks({ store }) };
    const crashing = await sample({ ...QUIET, modules: { holdfast } });
    void crashing.runJob(message, () => {
      crashedAt = Date.now();
      return never();
    });
    await sleep(1000);
    const retriedAt = await new Promise<number>((resolve) =>
      otherWorker.runJob(message, () => resolve(Date.now())),
    );
    expect(retriedAt - Number(crashedAt)).toBeLessThan(31_000);
  });

  it("makes a late job wait while someone else holds the lock", async () => {
    const { worker, locks, lease, message, work } = await handOver();
    await sleep(61_000);
    const next = await locks.acquire(lease.name, { renew: true });
    const running = worker.runJob(message, work);
    await sleep(120_000);
    expect(work).not.toHaveBeenCalled();
    expect(await next.release()).toBe("released");
    await running;
    expect(work).toHaveBeenCalledOnce();
  });

  it.each([0, 65])(
    "runs a duplicate after a 70-minute job if it arrives %i minutes later",
    async (minutes) => {
      const { worker, otherWorker, message } = await handOver();
      const steps: string[] = [];
      async function work({ signal }: Lease) {
        steps.push("start");
        await sleep(70 * 60_000);
        steps.push(signal.aborted ? "lost" : "end");
      }
      const duplicate = sleep(minutes * 60_000).then(() => otherWorker.runJob(message, work));
      await Promise.all([worker.runJob(message, work), duplicate]);
      expect(steps).toEqual(["start", "end", "start", "end"]);
    },
  );
});
