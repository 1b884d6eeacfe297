import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import type { FetchFault } from "../../../packages/dev/testing/index.ts";
import type { Locks } from "../../../packages/sdk/core/index.ts";
import { cronClient, isFinishRequest } from "../../cron/client-helpers.ts";
import { onEveryEngine } from "../../support/fixture.ts";

const UNAVAILABLE: FetchFault = { action: "status", status: 503 };
const FAILOVER: FetchFault = {
  action: "status",
  status: 400,
  error: "READONLY Writes are temporarily rejected",
};

/** Fails every request for the next `ms`. */
function outage(network: { fail(fault: FetchFault): unknown }, fault: FetchFault, ms: number): void {
  const until = performance.now() + ms;
  network.fail({ ...fault, times: Number.POSITIVE_INFINITY, when: () => performance.now() < until });
}

/** Each function calls `fail` just before the request that must survive the outage. */
const calls: Record<string, (locks: Locks, name: string, fail: () => void) => Promise<unknown>> = {
  acquire(locks, name, fail) {
    fail();
    return locks.acquire(name);
  },
  acquireAll(locks, name, fail) {
    fail();
    return locks.acquireAll([name, `${name}-too`]);
  },
  async "latch.wait"(locks, name, fail) {
    const latch = locks.latch(name, { count: 1, keepMs: 3_600_000 });
    await latch.countDown();
    fail();
    await latch.wait();
  },
  async extend(locks, name, fail) {
    const lease = await locks.acquire(name);
    fail();
    await lease.extend();
  },
  async upgrade(locks, name, fail) {
    const lock = locks.readWrite(name);
    const lease = await lock.read.acquire();
    fail();
    await lock.upgrade(lease);
  },
  async "the write in update"(locks, name, fail) {
    await locks.update(name, () => {
      fail();
      return "rotated";
    });
    expect(await locks.update(name, () => {})).toBe("rotated");
  },
};

onEveryEngine("retries during an outage", (f) => {
  describe.each([
    ["HTTP 503", UNAVAILABLE],
    ["a failover", FAILOVER],
  ])("after 7 seconds of %s", (_, fault) => {
    it.each(Object.entries(calls))("%s succeeds, with fewer than 25 failed requests", async (_, call) => {
      const { locks, network } = await f.warmClient();
      await call(locks, f.name(), () => outage(network, fault, 7000));
      const failed = network.requests.filter(({ faults }) => faults.length > 0).length;
      expect(failed).toBeGreaterThan(4);
      expect(failed).toBeLessThan(25);
    });

    it('once() and a job with whenRunning: "wait" still run and record their results', async () => {
      const { cron, once, network } = cronClient(f);
      outage(network, fault, 7000);
      const job = { job: f.name(), occurrence: "1", whenRunning: "wait" } as const;
      const outcomes = await Promise.all([once(f.name(), () => 1), cron.run(job, () => 1)]);
      expect(outcomes).toMatchObject(Array(2).fill({ outcome: "ran", recorded: true }));
    });
  });

  it.each(["once", "a job"])(
    "%s returns its result promptly during an outage, and records it in the background",
    async (kind) => {
      const background: Promise<unknown>[] = [];
      const client = cronClient(f, { waitUntil: (work) => void background.push(work) });
      const name = f.name();
      const run = ({ once, cron }: typeof client, fn: () => string) =>
        kind === "once" ? once(name, fn) : cron.run({ job: name, occurrence: "1" }, fn);
      let finishedAt = 0;
      const outcome = await run(client, () => {
        outage(client.network, UNAVAILABLE, 8000);
        finishedAt = performance.now();
        return "charged";
      });
      expect(performance.now() - finishedAt).toBeLessThan(2500);
      expect(outcome).toMatchObject({ outcome: "ran", result: "charged", recorded: false });

      await Promise.all(background);
      const again = vi.fn(() => "charged twice");
      await run(cronClient(f), again);
      expect(again).not.toHaveBeenCalled();
    },
  );

  it.each([false, true])(
    "a job holds its lock until its result is recorded, and then releases it (locks option: %s)",
    async (hasLocksOption) => {
      const background: Promise<unknown>[] = [];
      const waitUntil = (work: Promise<unknown>) => void background.push(work);
      const { cron, network } = cronClient(f, {
        waitUntil,
        ...(hasLocksOption && { locks: f.client({ waitUntil }).locks }),
      });
      const job = f.name();
      const isHeld = async () => (await f.client().locks.inspect(`cron:${job}`)).held;
      network.fail({ ...UNAVAILABLE, times: 12, when: isFinishRequest });
      await cron.run({ job, occurrence: "1" }, () => {});
      await sleep(1000);
      expect(await isHeld()).toBe(true);
      await Promise.all(background);
      expect(await isHeld()).toBe(false);
    },
  );

  it("a slow reply to the write in update() causes at most one renewal, which doesn't report a loss", async () => {
    const { locks, network, events } = await f.warmClient({ timeoutMs: 5000 });
    await locks.update(f.name(), () => "loads the scripts");
    await locks.request(f.name(), (lease) => lease.extend());
    await locks.update(f.name(), async () => {
      await sleep(9000);
      network.clear();
      network.fail({ action: "delay-reply", delayMs: 4000 });
      return "late";
    });
    expect(network.requests.length).toBeLessThanOrEqual(2);
    expect(events.filter(({ type }) => type === "lost")).toEqual([]);
  });

  it('request() releases the lock before rethrowing a callback error, even with release: "background"', async () => {
    const { locks, events } = await f.warmClient();
    const failing = locks.request(f.name(), { release: "background" }, () =>
      Promise.reject(new Error("failed")),
    );
    await expect(failing).rejects.toThrow("failed");
    expect(events.at(-1)).toMatchObject({ type: "released", outcome: "released" });
  });
});
