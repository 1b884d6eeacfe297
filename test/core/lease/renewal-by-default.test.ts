import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import { DAY_MS } from "../../../packages/sdk/core/argument-limits.ts";
import {
  type AcquireOptions,
  createLocks,
  type Lease,
  type Locks,
} from "../../../packages/sdk/core/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { adjustableClock } from "../../support/fixture.ts";
import { onEveryRoute } from "../../support/lock-routes.ts";
import { startVirtualTime } from "../../support/virtual-time/fake-timers.ts";

/** Longer than the default TTL. */
const WORK_MS = 45_000;

const CALLS: Readonly<Record<string, (locks: Locks, options?: AcquireOptions) => Promise<Lease | null>>> = {
  acquire: (locks, options) => locks.acquire("a", options),
  tryAcquire: (locks, options) => locks.tryAcquire("a", options),
  acquireAll: (locks, options) => locks.acquireAll(["a", "b"], options),
};

async function isHeldAfterWork(locks: Locks): Promise<boolean> {
  await sleep(WORK_MS);
  return (await locks.inspect("a")).held;
}

onEveryRoute("renewal by default", ({ connect }) => {
  describe.each(Object.entries(CALLS))("%s", (_, call) => {
    it.each([undefined, { metadata: 1 }])(
      "P1 keeps the lock until it's released, with %j",
      async (options) => {
        const lease = await call(connect(), options);
        expect(await isHeldAfterWork(connect())).toBe(true);
        expect(await lease?.release()).toBe("released");
      },
    );

    it.each([{ ttlMs: 30_000 }, { renew: false }])("lets the lease expire, with %j", async (options) => {
      await call(connect(), options);
      expect(await isHeldAfterWork(connect())).toBe(false);
    });

    it("stops at handOver(), unless the caller passed renew", async () => {
      (await call(connect()))?.handOver();
      expect(await isHeldAfterWork(connect())).toBe(false);
      const lease = await call(connect(), { renew: true });
      lease?.handOver();
      expect(await isHeldAfterWork(connect())).toBe(true);
      await lease?.release();
    });
  });

  it("continues after handOver() while a callback is running", async () => {
    const locks = connect();
    const work = (lease: Lease) => {
      lease.handOver();
      return isHeldAfterWork(locks);
    };
    expect(await locks.request("a", work)).toBe(true);
    expect(await locks.request("a", { within: await locks.acquire("a") }, work)).toBe(true);
    expect(await isHeldAfterWork(locks)).toBe(false);
  });
});

describe("renewal by default", () => {
  it("applies to permits and to read and write locks", async () => {
    const locks = createLocks({ store: memoryStore() });
    const leases = await Promise.all([
      locks.semaphore("permits", { permits: 2 }).acquire(),
      locks.readWrite("read").read.acquire(),
      locks.readWrite("write").write.acquire(),
    ]);
    await sleep(WORK_MS);
    for (const lease of leases) expect(await lease.release()).toBe("released");
  });

  it.each([{ ttlMs: 30_000 }, { renew: false }])(
    "is off if the client's defaults are %j",
    async (defaults) => {
      const locks = createLocks({ store: memoryStore(), defaults });
      for (const options of [undefined, { metadata: 1 }]) {
        await locks.acquire("a", options);
        expect(await isHeldAfterWork(locks)).toBe(false);
      }
    },
  );

  it("doesn't keep a serverless request running, unlike renew: true", async () => {
    const pending = new Set<Promise<unknown>>();
    const waitUntil = (work: Promise<unknown>) => void pending.add(work.finally(() => onSettled()));
    const onSettled = vi.fn();
    const locks = createLocks({ store: memoryStore(), waitUntil });
    const leases = [await locks.acquire("a")];
    await sleep(WORK_MS);
    expect(pending.size - onSettled.mock.calls.length).toBe(0);
    leases.push(await locks.acquire("b", { renew: true }));
    await sleep(WORK_MS);
    expect(pending.size - onSettled.mock.calls.length).toBe(1);
    for (const lease of leases) await lease.release();
  });
});

it("extend() restarts the one-day limit on a long lease, and a leadership has no limit", async ({
  onTestFinished,
}) => {
  onTestFinished(startVirtualTime());
  const clock = adjustableClock();
  const locks = createLocks({ clock, store: memoryStore({ clock }) });
  const extended = await locks.acquire("extended");
  const leadership = await locks.election("leader").campaign({ ttlMs: DAY_MS / 4 });
  for (let hours = 0; hours < 30; hours++) {
    await extended.extend(DAY_MS / 4);
    clock.freeze(DAY_MS / 24 - 2000);
    await sleep(2000);
  }
  expect([await extended.release(), await leadership.resign()]).toEqual(["released", "released"]);
});
