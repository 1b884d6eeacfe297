import { setImmediate as nextTurn } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { realRedis, startReplicatedRedis } from "../../../packages/dev/testing/node/index.ts";
import { type AcksOptions, createLocks, type Locks } from "../../../packages/sdk/core/index.ts";
import { ioredisStore, nodeRedisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { startTcpProxy, type TcpProxy } from "../../support/tcp-proxy.ts";
import { testClients } from "./client-factories.ts";

const ACKS: AcksOptions = { replicas: 1, timeoutMs: 200 };
const WAIT_OPTIONS = { timeout: 20_000, interval: 5 };

const clients = testClients();
let redis: Awaited<ReturnType<typeof startReplicatedRedis>>;
let admin: ReturnType<typeof clients.ioredis>;
let proxy: TcpProxy;

/** Each connects a Redis client and returns a function that creates lock clients on it. */
const CONNECTORS: Record<string, () => Promise<(acks?: Partial<AcksOptions>) => Locks>> = {
  async ioredis() {
    const client = clients.ioredis(proxy);
    await client.ping();
    return (acks) => createLocks({ store: ioredisStore(client, { acks: { ...ACKS, ...acks } }) });
  },
  async "node-redis"() {
    const client = await clients.nodeRedis(proxy);
    return (acks) => createLocks({ store: nodeRedisStore(client, { acks: { ...ACKS, ...acks } }) });
  },
};

async function countWaits(): Promise<number> {
  return Number(/cmdstat_wait:calls=(\d+)/.exec(await admin.info("commandstats"))?.[1] ?? 0);
}

const untilStored = (name: string) => vi.waitUntil(() => admin.exists(`holdfast:{${name}}`), WAIT_OPTIONS);
const stopReplica = () => redis.replicas[0]?.kill();

describe("acks on a connection with concurrent callers", () => {
  if (!realRedis()) return;
  beforeEach(async () => {
    redis = await startReplicatedRedis({ replicas: 1 });
    admin = clients.ioredis(redis.primary);
    proxy = await startTcpProxy(redis.primary.port);
    await createLocks({ store: ioredisStore(admin) }).tryAcquire("loads-the-script");
    await admin.wait(1, 20_000);
    await admin.config("RESETSTAT");
  });
  afterEach(async () => {
    await proxy[Symbol.asyncDispose]();
    await redis[Symbol.asyncDispose]();
  });

  describe.each(Object.entries(CONNECTORS))("with %s", (_, connect) => {
    test("WAITs don't pile up when the replica fails, even if each caller has its own store", async () => {
      const open = await connect();
      await open().tryAcquire("healthy");
      await stopReplica();
      // The first burst comes before any WAIT has shown that the replica is down.
      for (const maxWaits of [20, 5]) {
        await admin.config("RESETSTAT");
        const calls: Promise<unknown>[] = [];
        for (let i = 0; i < 50; i++) {
          calls.push(
            open({ onTooFew: "warn" })
              .tryAcquire(`${maxWaits}-${i}`)
              .catch(() => null),
          );
          await nextTurn();
        }
        expect(await Promise.all(calls)).not.toContain(null);
        expect(await countWaits()).toBeLessThanOrEqual(maxWaits);
      }
    });

    test("a caller doesn't wait for another's reply while the replica is healthy", async () => {
      const locks = (await connect())();
      // With time frozen, no WAIT is late.
      using _now = vi.spyOn(performance, "now").mockReturnValue(performance.now());
      await locks.tryAcquire("healthy");
      proxy.stall("down");
      const calls: Promise<unknown>[] = [];
      for (let i = 0; i < 10; i++) {
        calls.push(locks.tryAcquire(`lock-${i}`));
        await untilStored(`lock-${i}`);
      }
      proxy.resume();
      expect(await Promise.all(calls)).not.toContain(null);
    });

    test("each caller gets its own result, even if another aborts or requires more replicas", async () => {
      const open = await connect();
      const locks = open();
      await locks.tryAcquire("held");
      const controller = new AbortController();
      setImmediate(() => controller.abort("enough"));
      const outcomes = await Promise.allSettled([
        open({ replicas: 2 }).tryAcquire("strict"),
        locks.tryAcquire("held"),
        locks.tryAcquire("free"),
        locks.tryAcquire("aborted", { signal: controller.signal }),
      ]);
      expect(outcomes).toMatchObject([
        { reason: { code: "unavailable" } },
        { value: null },
        { value: { name: "free" } },
        { reason: "enough" },
      ]);
    });

    test("a short lease doesn't share a longer WAIT", async () => {
      const locks = (await connect())({ timeoutMs: 2500, onTooFew: "warn" });
      await stopReplica();
      const leases = await Promise.all([
        locks.tryAcquire("short", { ttlMs: 2000 }),
        locks.tryAcquire("long"),
      ]);
      expect(leases).not.toContain(null);
      expect(await countWaits()).toBeGreaterThan(1);
    });

    test("short leases don't queue up WAITs behind a long one", async () => {
      const locks = (await connect())({ timeoutMs: 2500, onTooFew: "warn" });
      await stopReplica();
      const onGranted = vi.fn();
      const longCall = locks.tryAcquire("long").finally(onGranted);
      await untilStored("long");
      for (let i = 0; onGranted.mock.calls.length === 0; i++)
        await locks.tryAcquire(`short-${i}`, { ttlMs: 200 }).catch(() => null);
      expect(await longCall).not.toBeNull();
      // This reply comes after every WAIT that was sent.
      await locks.inspect("long");
      expect(await countWaits()).toBeLessThanOrEqual(3);
    });

    test("no lock is granted if the replica is frozen and the connection drops before WAIT's reply", async () => {
      const locks = (await connect())();
      await locks.tryAcquire("healthy");
      await redis.replicas[0]?.kill("SIGSTOP");
      const outcomes = Promise.allSettled(["a", "b", "c"].map((name) => locks.tryAcquire(name)));
      await untilStored("c");
      proxy.cut();
      expect(await outcomes).toMatchObject(Array(3).fill({ reason: { code: "unavailable" } }));
    });
  });

  test("later calls succeed if the client never settles a WAIT", async () => {
    const client = clients.ioredis(proxy, { autoResendUnfulfilledCommands: false });
    await client.ping();
    const open = () => createLocks({ store: ioredisStore(client, { acks: ACKS }) });
    proxy.loseNextReply();
    const lostCall = open()
      .tryAcquire("lost", { ttlMs: 500 })
      .catch(() => null);
    await new Promise((resolve) => client.once("ready", resolve));
    expect(await open().tryAcquire("later")).not.toBeNull();
    await lostCall;
  });
});
