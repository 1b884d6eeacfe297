import { Redis } from "ioredis";
import { describe, expect, test } from "vitest";
import { realRedis, startReplicatedRedis } from "../../../packages/dev/testing/node/index.ts";
import type { Lease } from "../../../packages/sdk/core/index.ts";
import { createClientFactory, type StoreKind } from "./client-factory.ts";

const TTL_MS = 4000;
const ACKS = { acks: { replicas: 1, timeoutMs: 150 } };

describe("failover from a primary to its replica", () => {
  if (!realRedis()) return;
  const connect = createClientFactory();

  test("keeps a replicated lock and its fencing token, and grants an unreplicated lock twice only without acks", async () => {
    await using redis = await startReplicatedRedis({ replicas: 1 });
    const [replica] = redis.replicas as [typeof redis.primary];
    const admin = new Redis(redis.primary.port);
    admin.on("error", () => {});

    const before = await Promise.all(
      (["restStore", "nodeRedisStore"] as const).map(async (kind) => {
        const unsure = await connect(kind, redis.primary);
        const sure = await connect(kind, redis.primary, ACKS);
        return { kind, unsure, sure, kept: await sure.locks.acquire(`kept-${kind}`, { ttlMs: TTL_MS }) };
      }),
    );
    const holding: { kind: StoreKind; kept: Lease; alone: Lease }[] = [];

    // Also drop the replication link so no write is in flight.
    await replica.kill("SIGSTOP");
    await admin.client("KILL", "TYPE", "replica");
    for (const { kind, unsure, sure, kept } of before) {
      const alone = await unsure.locks.acquire(`alone-${kind}`, { ttlMs: 60_000 });
      await expect(sure.locks.acquire(`refused-${kind}`, { ttlMs: 60_000 })).rejects.toMatchObject({
        code: "unavailable",
        message: expect.stringContaining("0 of 1 replicas"),
      });
      holding.push({ kind, kept, alone });
    }
    admin.disconnect();
    await redis.primary.kill();
    await replica.kill("SIGCONT");
    await redis.promote(replica);

    for (const { kind, kept, alone } of holding) {
      const { locks } = await connect(kind, replica);
      expect(kept.remainingMs(), "its holder relies on it").toBeGreaterThan(0);
      expect(await locks.tryAcquire(`kept-${kind}`)).toBeNull();
      expect(await locks.inspect(`kept-${kind}`)).toMatchObject({ held: true, lastFence: kept.fence });

      // There are now two holders, which only the fencing token distinguishes.
      const second = await locks.tryAcquire(`alone-${kind}`);
      expect(alone.signal.aborted).toBe(false);
      expect(alone.remainingMs()).toBeGreaterThan(30_000);
      expect(second?.fence).toBeGreaterThan(alone.fence);

      expect(await locks.tryAcquire(`refused-${kind}`), "nobody else believes to have it").not.toBeNull();
    }
    for (const { kind, kept } of holding) {
      const { locks } = await connect(kind, replica);
      const next = await locks.acquire(`kept-${kind}`, { waitMs: 2 * TTL_MS });
      expect(kept.remainingMs(), "not before the first holder's time is over").toBe(0);
      expect(next.fence).toBeGreaterThan(kept.fence);
    }
  });
});
