import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type RedisCluster, realRedis, startRedisCluster } from "../../../packages/dev/testing/node/index.ts";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { clusterStores, testClients } from "./client-factories.ts";

const clients = testClients();
let cluster: RedisCluster;
if (realRedis()) {
  beforeAll(async () => {
    cluster = await startRedisCluster({ masters: 3 });
  });
  afterAll(() => cluster?.stop());
}

describe.each(Object.entries(clusterStores(clients)))("locks.transaction with %s on a cluster", (_, make) => {
  if (!realRedis()) return;

  test("reads and writes keys whose hash tag is the lock name", async () => {
    const locks = createLocks({ store: await make(cluster) });
    const shop = crypto.randomUUID();
    const [stock, orders] = [`{${shop}}:stock`, `{${shop}}:orders`];
    await locks.transaction(shop, [], () => [["HSET", stock, "lamp", 2]]);
    const reads = [
      ["HMGET", stock, "desk", "lamp"],
      ["GET", orders],
    ];
    const result = await locks.transaction(shop, reads, () => [
      ["HINCRBY", stock, "lamp", -1],
      ["SET", orders, "lamp"],
    ]);
    expect(result).toEqual({ written: true, readReplies: [[null, "2"], null], writeReplies: [1, "OK"] });
  });

  test("rejects and writes nothing if its locks, reads, or writes span hash slots", async () => {
    const locks = createLocks({ store: await make(cluster) });
    const refusal = { code: "invalid-argument", message: expect.stringContaining("hash tag") };
    await expect(locks.transaction(["a", "b"], [], () => {})).rejects.toMatchObject(refusal);
    await expect(locks.transaction("a", [["GET", "b"]], () => {})).rejects.toMatchObject(refusal);
    const writes = [
      ["SET", "a", 1],
      ["SET", "b", 1],
    ];
    await expect(locks.transaction("a", [], () => writes)).rejects.toMatchObject(refusal);
    expect((await locks.transaction("a", [["GET", "a"]], () => {})).readReplies).toEqual([null]);
  });
});

describe("a client whose keyPrefix has a hash tag", () => {
  if (!realRedis()) return;

  test("can run a transaction with multiple locks, and applies the prefix to the written keys", async () => {
    const redis = clients.ioredisCluster(cluster, { keyPrefix: "{app}:" });
    const locks = createLocks({ store: ioredisStore(redis) });
    await locks.transaction(["a", "b"], [], () => [["MSET", "first", 1, "second", 2]]);
    expect(await redis.mget("first", "second")).toEqual(["1", "2"]);
  });
});
