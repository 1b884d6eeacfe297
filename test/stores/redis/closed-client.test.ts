import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type RedisServer, realRedis, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { createLocks, type Locks } from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { testClients } from "./client-factories.ts";

// Tests closing the Redis client during a write, as at shutdown.

/** Each writer calls `meanwhile` while holding its lock, then writes "mine". */
const writers: Record<string, (locks: Locks, key: string, meanwhile: () => unknown) => Promise<unknown>> = {
  update: (locks, key, meanwhile) =>
    locks.update(key, async () => {
      await meanwhile();
      return "mine";
    }),
  transaction: (locks, key, meanwhile) =>
    locks.transaction(key, [], async () => {
      await meanwhile();
      return [["SET", key, "mine"]];
    }),
};

describe.each(Object.entries(writers))("%s when the Redis client closes", (title, write) => {
  if (!realRedis()) return;
  const clients = testClients();
  let server: RedisServer;
  beforeAll(async () => {
    server = await startRedisServer();
  });
  afterAll(() => server?.stop());
  const read = (key: string) => clients.ioredis(server).get(key);

  test("rejects with invalid-argument and writes nothing if the client closes before the write", async () => {
    const redis = clients.ioredis(server);
    const locks = createLocks({ store: ioredisStore(redis) });
    const close = () => new Promise((resolve) => redis.once("end", resolve).disconnect());
    await expect(write(locks, title, close)).rejects.toMatchObject({
      code: "invalid-argument",
    });
    expect(await read(title)).toBeNull();
  });

  test("rejects with unknown-outcome if the client closes between the write and its reply", async () => {
    const redis = clients.ioredis(server, { retryStrategy: () => null });
    const locks = createLocks({ store: ioredisStore(redis) });
    await write(locks, "loads the scripts", () => {});
    const breakAtNextReply = () =>
      redis.stream.removeAllListeners("data").once("data", () => redis.stream.destroy());
    await expect(write(locks, "cut", breakAtNextReply)).rejects.toMatchObject({
      code: "unknown-outcome",
      message: expect.stringContaining("the client is closed"),
    });
    expect(await read("cut")).toBe("mine");
  });
});
