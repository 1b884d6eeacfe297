import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type RedisServer, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { createGuard, createLocks } from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/ioredis/index.ts";
import { nodeRedisStore } from "../../../packages/sdk/stores/redis/node-redis/index.ts";
import { testClients } from "./client-factories.ts";

const clients = testClients();
let server: RedisServer;
beforeAll(async () => {
  server = await startRedisServer();
});
afterAll(() => server?.stop());

describe.each(
  Object.entries({
    ioredis: async (keyPrefix: string) => ioredisStore(clients.ioredis(server, { keyPrefix })),
    "node-redis": async (keyPrefix: string) => nodeRedisStore(await clients.nodeRedis(server, { keyPrefix })),
  }),
)("in staging, a plain key with %s", (library, connect) => {
  const plainKey = `${library}:count`;
  async function listCalls(keyPrefix: string, key = plainKey) {
    const options = { store: await connect(keyPrefix), namespace: "staging" };
    return [
      () => createGuard(options).set(key, "1", { fence: 1 }),
      () => createLocks(options).update(key, (count) => String(Number(count) + 1)),
      () => createLocks(options).transaction(key, [["GET", key]], () => [["INCR", key]]),
    ];
  }

  test("is accepted if the client's keyPrefix contains the namespace", async () => {
    for (const call of await listCalls("app:staging:")) await call();
    expect(await clients.ioredis(server).get(`app:staging:${plainKey}`)).toBe("3");
  });

  test("is accepted once it has the namespace, even if the keyPrefix doesn't end in a separator", async () => {
    for (const call of await listCalls("myapp_", `staging:${plainKey}`)) await call();
    expect(await clients.ioredis(server).get(`myapp_staging:${plainKey}`)).toBe("3");
  });

  test("is rejected if production could have the same keyPrefix", async () => {
    for (const call of await listCalls("app:"))
      await expect(call()).rejects.toThrow("doesn't contain the namespace");
    expect(await clients.ioredis(server).get(`app:${plainKey}`)).toBeNull();
  });
});
