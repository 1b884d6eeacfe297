import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import {
  type ReplicatedRedis,
  realRedis,
  startReplicatedRedis,
} from "../../../packages/dev/testing/node/index.ts";
import { type AcksOptions, createGuard } from "../../../packages/sdk/core/index.ts";
import { type Client, createClientFactory, STORE_KINDS, type StoreKind } from "./client-factory.ts";

const TTL_MS = 20_000;
const WAITED_MS = 400;
const acks = (replicas: number, more: Partial<AcksOptions> = {}): { acks: AcksOptions } => ({
  acks: { replicas, timeoutMs: WAITED_MS, ...more },
});
const tooFew = (acknowledged: number, wanted: number) => ({
  code: "unavailable",
  message: expect.stringContaining(
    `${acknowledged} of ${wanted} replicas got the write within ${WAITED_MS} ms`,
  ),
});
const told = (events: Client["events"]) => events.filter(({ type }) => type === "under-replicated");
const looksAfterStream = ({ requests }: Client) => {
  const stream = requests.findIndex(({ url }) => url.includes("/subscribe/"));
  return stream < 0 ? 0 : requests.length - stream - 1;
};
let names = 0;
const newName = () => `acknowledged-${++names}`;

describe("the acks option with a primary and two replicas", () => {
  if (!realRedis()) return;
  const connect = createClientFactory();
  let redis: ReplicatedRedis;
  beforeAll(async () => {
    redis = await startReplicatedRedis({ replicas: 2 });
  });
  afterEach(async () => {
    for (const replica of redis.replicas) await replica.kill("SIGCONT");
    await redis.untilInStep(2);
  });
  afterAll(() => redis?.stop());
  const client = (kind: StoreKind, timing = {}) => connect(kind, redis.primary, timing);
  const pause = async (...which: number[]) => {
    for (const i of which) await redis.replicas[i]?.kill("SIGSTOP");
  };
  /** Expects the lock to be released within a round trip, rather than by expiring. */
  const untilFree = async (name: string, other: Client) => {
    const lease = await other.locks.acquire(name, { waitMs: 2000, ttlMs: TTL_MS });
    await lease.release();
  };

  describe.each(STORE_KINDS)("with %s", (kind) => {
    test("acquire and extend succeed only if the required number of replicas acknowledges the write", async () => {
      const [ours, one, plain] = await Promise.all([
        client(kind, acks(2)),
        client(kind, acks(1)),
        client(kind),
      ]);
      const name = newName();
      const kept = await ours.locks.acquire(name, { ttlMs: TTL_MS });
      expect(await kept.extend(30_000)).toBeGreaterThan(TTL_MS);
      expect(await plain.locks.tryAcquire(name)).toBeNull();
      // Extra replicas are fine.
      await (await one.locks.acquire(newName())).release();
      expect(told([...ours.events, ...one.events])).toEqual([]);

      await pause(1);
      const other = newName();
      await expect(ours.locks.acquire(other, { ttlMs: TTL_MS })).rejects.toMatchObject(tooFew(1, 2));
      const during = {
        type: "under-replicated",
        during: "acquire",
        names: [other],
        acknowledged: 1,
        wanted: 2,
      };
      expect(told(ours.events)).toEqual([during]);
      expect(
        ours.events.map(({ type }) => type),
        "its fate is known",
      ).not.toContain("unknown");
      await untilFree(other, plain);

      const leftMs = kept.remainingMs();
      await expect(kept.extend(60_000)).rejects.toMatchObject(tooFew(1, 2));
      expect(kept.remainingMs()).toBeLessThanOrEqual(leftMs);
      expect(kept.signal.aborted).toBe(false);
      expect(await kept.release(), "to release needs no replica").toBe("released");

      const lease = await one.locks.acquire(other, { ttlMs: TTL_MS });
      expect(await lease.release()).toBe("released");
      expect(told(one.events)).toEqual([]);
    });
  });

  test("sends WAIT in the same request as the script for acquire and extend, but not for release", async () => {
    const { locks, requests } = await client("restStore", acks(2));
    const first = await locks.acquire(newName());
    await first.extend();
    await first.release();
    // The scripts are now loaded.
    const before = requests.length;
    const lease = await locks.acquire(newName());
    await lease.extend();
    await lease.release();
    const verbs = requests.slice(before).map(({ commands }) => commands.map(([verb]) => verb));
    expect(verbs).toEqual([["EVALSHA", "WAIT"], ["EVALSHA", "WAIT"], ["EVALSHA"]]);
    const answered = newName();
    const held = await locks.acquire(answered);
    expect(await locks.tryAcquire(answered), "held is held, however many have it").toBeNull();
    await held.release();
  });

  test("reports a held lock as busy, without a replication error, while all replicas are paused", async () => {
    const [ours, plain] = await Promise.all([client("restStore", acks(2)), client("restStore")]);
    const name = newName();
    const lease = await plain.locks.acquire(name, { ttlMs: TTL_MS });
    await pause(0, 1);
    expect(await ours.locks.tryAcquire(name)).toBeNull();
    await expect(ours.locks.acquire(name, { waitMs: 500 })).rejects.toMatchObject({ code: "timeout" });
    expect(told(ours.events)).toEqual([]);
    await lease.release();
  });

  describe.each(["restStore", "ioredisStore"] as const)("a queued waiter using %s", (kind) => {
    test("rejects and releases the lock immediately if too few replicas acknowledge its lease", async () => {
      const [holder, waiter] = await Promise.all([client(kind), client(kind, acks(2))]);
      const name = newName();
      const lease = await holder.locks.acquire(name, { ttlMs: TTL_MS });
      const waiting = waiter.locks.acquire(name, { ttlMs: TTL_MS }).catch((error: unknown) => error);
      await vi.waitFor(async () => expect((await holder.locks.inspect(name)).waiting).toBe(1), 5000);
      if (kind === "restStore") await vi.waitFor(() => expect(looksAfterStream(waiter)).toBe(1), 3000);
      await pause(1);
      await lease.release();
      expect(await waiting).toMatchObject(tooFew(1, 2));
      await untilFree(name, holder);
    });
  });

  test("acquireAll, semaphores, latches, and guarded writes also reject if too few replicas acknowledge", async () => {
    const [ours, plain] = await Promise.all([client("restStore", acks(2)), client("restStore")]);
    const guard = createGuard({ store: ours.store });
    const several = [newName(), newName()];
    const [count, permits, key] = [newName(), newName(), newName()];
    const latch = ours.locks.latch(count, { count: 2, keepMs: 3_600_000 });
    expect(await latch.countDown(1, { attemptId: "attempt-1" })).toBe(1);
    expect(await guard.set(key, "1", { fence: 5 })).toMatchObject({ outcome: "written" });

    await pause(0);
    await expect(ours.locks.acquireAll(several, { ttlMs: TTL_MS })).rejects.toMatchObject(tooFew(1, 2));
    for (const name of several) await untilFree(name, plain);
    const semaphore = ours.locks.semaphore(permits, { permits: 2 });
    await expect(semaphore.acquire({ ttlMs: TTL_MS })).rejects.toMatchObject(tooFew(1, 2));
    await expect(guard.set(key, "2", { fence: 6 })).rejects.toMatchObject(tooFew(1, 2));
    expect(await guard.set(key, "3", { fence: 4 }), "somebody else's fence").toMatchObject({
      outcome: "stale",
    });
    const counting = latch.countDown(1, { attemptId: "attempt-2" });
    await expect(counting).rejects.toMatchObject(tooFew(1, 2));
    expect(await latch.remaining(), "to look promises nothing").toBe(0);
  });

  test("rejects with refused and leaves the lock free if fsync is set and Redis is older than 7.2", async () => {
    const plain = await client("restStore");
    for (const kind of STORE_KINDS) {
      const { locks } = await client(kind, acks(1, { fsync: true }));
      const name = newName();
      await expect(locks.acquire(name, { ttlMs: TTL_MS }), kind).rejects.toMatchObject({
        code: "refused",
        message: expect.stringContaining("Redis 7.2 or newer"),
      });
      await untilFree(name, plain);
    }
  });
});
