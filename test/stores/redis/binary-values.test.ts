import { Redis } from "@upstash/redis";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type Gateway, startGateway } from "../../../packages/dev/gateway/index.ts";
import { type RedisServer, realRedis, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { createGuard, createLocks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";
import { singleNodeStores, testClients } from "./client-factories.ts";

const token = "test-token";
const clients = testClients();
let server: RedisServer;
let gateway: Gateway;
let redis: ReturnType<typeof clients.ioredis>;

if (realRedis()) {
  beforeAll(async () => {
    server = await startRedisServer();
    gateway = await startGateway({ port: 0, tokens: token, redisUrl: `redis://127.0.0.1:${server.port}` });
    redis = clients.ioredis(server);
  });
  afterAll(async () => {
    await gateway?.close();
    await server?.stop();
  });
}

const STORES: Record<string, (server: RedisServer) => Store | Promise<Store>> = {
  restStore: () => restStore({ url: gateway.url, token }),
  upstashStore: () => upstashStore(new Redis({ url: gateway.url, token })),
  "upstashStore without base64": () =>
    upstashStore(new Redis({ url: gateway.url, token, responseEncoding: false })),
  ...singleNodeStores(clients),
};

async function keyWith(hex: string): Promise<string> {
  const key = crypto.randomUUID();
  await redis.set(key, Buffer.from(hex, "hex"));
  return key;
}

const hexOf = async (key: string) => (await redis.getBuffer(key))?.toString("hex");

describe.each(Object.entries(STORES))("binary and edge-case values with %s", (_, make) => {
  if (!realRedis()) return;

  it.each([
    ["a bitmap", "8040"],
    ["a truncated character with the same byte length as U+FFFD", "f09f98"],
    ["an encoded surrogate", "eda080"],
    ["an invalid byte next to a real U+FFFD", "efbfbdff"],
    ["an invalid byte after a byte-order mark", "efbbbfff"],
  ])("rejects %s as non-UTF-8 without running the callback, and releases the lock", async (_, hex) => {
    const [store, key, list, fn] = [await make(server), await keyWith(hex), crypto.randomUUID(), vi.fn()];
    await redis.rpush(list, "text", Buffer.from(hex, "hex"));
    const locks = createLocks({ store });
    const message = expect.stringContaining("is not UTF-8 text");
    await expect(locks.update(key, fn)).rejects.toMatchObject({ code: "kind-mismatch", message });
    const reads = [
      ["STRLEN", key],
      ["LRANGE", list, 0, -1],
    ] as const;
    for (const names of [key, [key, list]])
      await expect(locks.transaction(names, reads, fn)).rejects.toMatchObject({
        code: "command-failed",
        appliedWrites: 0,
        message: expect.stringMatching(/read 2 .* is not UTF-8 text/),
      });
    await expect(createGuard({ store }).get(key, { fence: 1 })).rejects.toMatchObject({
      code: "kind-mismatch",
      message,
    });
    expect(fn).not.toHaveBeenCalled();
    expect([await hexOf(key), (await locks.inspect(key)).holders]).toEqual([hex, []]);
  });

  it.each(["", "é😀", "\uFFFD and \uFFFD\uFFFD"])(
    "update, transaction, and guard.get read the text %j unchanged",
    async (text) => {
      const [store, key] = [await make(server), await keyWith(Buffer.from(text).toString("hex"))];
      const locks = createLocks({ store });
      expect(await locks.update(key, (value) => value)).toBe(text);
      const { readReplies } = await locks.transaction(key, [["MGET", key, "missing", key]], () => {});
      expect(readReplies).toEqual([[text, null, text]]);
      expect(await createGuard({ store }).get(key, { fence: 1 })).toEqual({
        outcome: "read",
        fence: 1,
        value: text,
      });
    },
  );

  it("update doesn't strip a stored byte-order mark if the callback returns its input", async () => {
    const key = await keyWith("efbbbf61");
    await createLocks({ store: await make(server) })
      .update(key, (value) => value)
      .catch((error) => expect(error.code).toBe("kind-mismatch"));
    expect(await hexOf(key)).toBe("efbbbf61");
  });

  it("transaction replies keep the sign of the largest and smallest 64-bit integers", async () => {
    const [key, other] = [crypto.randomUUID(), crypto.randomUUID()];
    const { writeReplies } = await createLocks({ store: await make(server) }).transaction(key, [], () => [
      ["INCRBY", key, "9223372036854775807"],
      ["INCRBY", other, "-9223372036854775808"],
    ]);
    expect(writeReplies?.map((reply) => Number(reply) / 2 ** 63)).toEqual([
      expect.closeTo(1),
      expect.closeTo(-1),
    ]);
  });
});
