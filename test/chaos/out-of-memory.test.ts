import { describe, expect, it, vi } from "vitest";
import { realRedis } from "../../packages/dev/testing/node/index.ts";
import type { Lease, Locks } from "../../packages/sdk/core/index.ts";
import { type ChaosFixture, startChaosFixture } from "./support/redis-gateway-proxy-fixture.ts";

const PATIENCE = { timeout: 15_000, interval: 20 };
const OUT_OF_MEMORY = { code: "refused", message: expect.stringContaining("out of memory") };

/** Lowers `maxmemory` so the server rejects writes. Returns a function that removes the limit. */
async function fill({ redis }: ChaosFixture): Promise<() => Promise<unknown>> {
  await redis.config("SET", "maxmemory", 1);
  return () => redis.config("SET", "maxmemory", 0);
}

const KINDS: [string, (locks: Locks) => Promise<Lease>][] = [
  ["a mutex", (locks) => locks.acquire("full")],
  ["a semaphore permit", (locks) => locks.semaphore("full", { permits: 2 }).acquire()],
  ["multiple locks", (locks) => locks.acquireAll(["full", "other"])],
];

describe.skipIf(!realRedis())("redis-server is out of memory", () => {
  it.each(KINDS)(
    "acquiring %s fails with an out-of-memory error, and succeeds once memory is available",
    async (_, take) => {
      await using scene = await startChaosFixture();
      const { locks } = scene.client();
      const makeRoom = await fill(scene);
      await expect(take(locks)).rejects.toMatchObject(OUT_OF_MEMORY);
      await makeRoom();
      expect(await (await take(locks)).release()).toBe("released");
    },
  );

  it.each(KINDS)(
    "releasing %s fails, and the client completes the release once memory is available",
    async (_, take) => {
      await using scene = await startChaosFixture();
      const { locks } = scene.client();
      const lease = await take(locks);
      const makeRoom = await fill(scene);
      await expect(lease.release()).rejects.toMatchObject(OUT_OF_MEMORY);
      await makeRoom();
      await vi.waitFor(async () => expect((await locks.inspect("full")).held).toBe(false), PATIENCE);
    },
  );

  it("P5 a holder whose renewals fail loses its lease no later than it expires on the server", async () => {
    await using scene = await startChaosFixture();
    const lease = await scene.client().locks.acquire("renewed", { ttlMs: 2000, renew: true });
    const makeRoom = await fill(scene);
    const [holder] = (await scene.client().locks.inspect("renewed")).holders;
    expect(lease.expiresAt).toBeLessThanOrEqual(holder?.expiresAt ?? 0);

    await vi.waitFor(() => expect(lease.signal.reason).toMatchObject({ reason: "expired" }), PATIENCE);
    await makeRoom();
    expect((await scene.client().locks.acquire("renewed")).fence).toBeGreaterThan(lease.fence);
  });

  it("a holder keeps its lease if memory becomes available before the lease expires", async () => {
    await using scene = await startChaosFixture();
    const { locks, events } = scene.client();
    const lease = await locks.acquire("renewed", { ttlMs: 6000, renew: true });
    const { expiresAt } = lease;
    const makeRoom = await fill(scene);
    const refusal = expect.objectContaining({ type: "unknown", during: "extend" });
    await vi.waitFor(() => expect(events).toContainEqual(refusal), PATIENCE);
    await makeRoom();

    await vi.waitFor(() => expect(lease.expiresAt).toBeGreaterThan(expiresAt + 1000), PATIENCE);
    expect(await lease.release()).toBe("released");
  });

  it("a waiter gets the lock after a failed release once memory is available", async () => {
    await using scene = await startChaosFixture();
    const { locks } = scene.client();
    const lease = await locks.acquire("waited-for", { ttlMs: 600_000 });
    const turn = scene.client().locks.acquire("waited-for", { waitMs: 30_000 });
    await vi.waitFor(async () => expect((await locks.inspect("waited-for")).waiting).toBe(1), PATIENCE);
    const makeRoom = await fill(scene);
    await expect(lease.release()).rejects.toMatchObject(OUT_OF_MEMORY);
    await makeRoom();
    expect((await turn).fence).toBeGreaterThan(lease.fence);
  });
});
