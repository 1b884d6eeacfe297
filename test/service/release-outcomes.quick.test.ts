import { describe, expect, it } from "vitest";
import { createLocks, type Lease, type Locks } from "../../packages/sdk/core/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { clientOf, createApiKey, type Instance, useVirtualService } from "./virtual-service.ts";

const { startInstance } = useVirtualService();
const OPTIONS = { ttlMs: 30_000 };

/** Fills the lock's list of recent releases. */
async function releaseMany(acquire: () => Promise<Lease>): Promise<void> {
  for (let i = 0; i < 17; i++) await (await acquire()).release();
}

const release = async (service: Instance, body: object) =>
  (await service.post("locks/a/release", body)).json.outcome;

describe.each(["one database", "a quorum"] as const)(
  "a release that names the wrong attempt on %s",
  (store) => {
    it.each([
      { isBusy: false, sendsFence: true },
      { isBusy: true, sendsFence: true },
      { isBusy: true, sendsFence: false },
    ])("answers lost if attemptId is omitted: %o", async ({ isBusy, sendsFence }) => {
      const service = await startInstance(store);
      if (isBusy) await releaseMany(() => clientOf(service).acquire("a"));
      const { owner, fence, attemptId } = (await service.post("locks/a/acquire", { attemptId: "order-42" }))
        .json.lease;
      const body = { owner, ...(sendsFence && { fence }) };
      expect(await release(service, body)).toBe("lost");
      expect(await release(service, { ...body, attemptId })).toBe("released");
    });

    it.each([true, false])(
      "answers lost if its owner released an earlier lease (fence sent: %s)",
      async (sendsFence) => {
        const service = await startInstance(store);
        const first = (await service.post("locks/a/acquire", { owner: "worker-number-1" })).json.lease;
        expect(await release(service, { owner: first.owner })).toBe("released");
        await sleep(100);
        const request = { owner: "worker-number-1", attemptId: "order-42" };
        const { owner, fence, attemptId } = (await service.post("locks/a/acquire", request)).json.lease;
        const body = { owner, ...(sendsFence && { fence }) };
        expect(await release(service, body)).toBe("lost");
        expect(await release(service, { ...body, attemptId })).toBe("released");
      },
    );

    it("answers lost if another API key adopted the lease", async () => {
      const service = await startInstance(store);
      const connect = async () => clientOf(service, { token: await createApiKey(service) });
      const [acquirer, adopter] = [await connect(), await connect()];
      await releaseMany(() => createLocks({ store: service.store }).acquire("a"));
      const json = (await acquirer.acquire("a", OPTIONS)).handOver();
      expect(await adopter.adopt(json).release()).toBe("lost");
      expect(await acquirer.adopt(json).release()).toBe("released");
    });
  },
);

describe.each([
  ["Redis", async () => createLocks({ store: (await startInstance("one database")).store })],
  ["the memory store", async () => createLocks({ store: memoryStore() })],
  ["the service", async () => clientOf(await startInstance("one database"))],
])("on %s", (_, connect: () => Promise<Locks>) => {
  it("answers lost if the oldest of many permits is released with another attempt's ID", async () => {
    const locks = await connect();
    const pool = locks.semaphore("a", { permits: 30 });
    const json = (await pool.acquire(OPTIONS)).handOver();
    await releaseMany(() => pool.acquire());
    const released = await pool.acquire(OPTIONS);
    const attemptIds = ["an-unknown-attempt", released.handOver().attemptId];
    await released.release();
    for (let i = 0; i < 20; i++) await pool.acquire(OPTIONS);
    for (const attemptId of attemptIds)
      expect(await locks.adopt({ ...json, attemptId }).release()).toBe("lost");
    expect(await locks.adopt(json).release()).toBe("released");
  });

  it("answers lost if a converted lease is released with its first token and the wrong attempt", async () => {
    const locks = await connect();
    const lock = locks.readWrite("a");
    await releaseMany(() => lock.write.acquire());
    const lease = await lock.write.acquire(OPTIONS);
    const json = lease.handOver();
    await lock.downgrade(lease);
    expect(await locks.adopt({ ...json, attemptId: "an-unknown-attempt" }).release()).toBe("lost");
    expect(await locks.adopt(json).release()).toBe("released");
  });

  it("answers lost for a revoked lease that the lock has forgotten, if it has had few releases", async () => {
    const locks = await connect();
    const lease = await locks.acquire("a", OPTIONS);
    for (let i = 0; i < 17; i++) {
      await locks.forceRelease("a");
      await locks.acquire("a", OPTIONS);
    }
    expect(await lease.release()).toBe("lost");
  });

  describe.each([
    ["a mutex", (locks: Locks) => locks.acquire("a", OPTIONS)],
    ["a write lock", (locks: Locks) => locks.readWrite("a").write.acquire(OPTIONS)],
  ])("an adopted lease on %s", (_, acquire) => {
    it.each([
      ["expired", "expired", () => sleep(300_000)],
      ["taken", "lost", (locks: Locks) => locks.forceRelease("a")],
    ])("is reported as %s", async (reason, outcome, end) => {
      const locks = await connect();
      const json = (await acquire(locks)).handOver();
      await end(locks);
      await expect(locks.adopt(json).extend()).rejects.toMatchObject({ code: "lost", reason });
      expect(await locks.adopt(json).release()).toBe(outcome);
    });
  });
});
