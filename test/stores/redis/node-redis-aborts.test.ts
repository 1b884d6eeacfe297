import { setImmediate as nextTurn } from "node:timers/promises";
import { createClient as createClient5 } from "redis";
import { createClient as createClient6 } from "redis-6";
import { describe, expect, test, vi } from "vitest";
import { realRedis, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { type NodeRedisStoreOptions, nodeRedisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { startTcpProxy } from "../../support/tcp-proxy.ts";
import { testClients } from "./client-factories.ts";

const SCRIPT = {
  name: "one",
  source: "return 1",
  digest: "e0e1f9fabfc9d4800c877a703b823ac0578ff8db",
  keyLockingDigest: "",
  acknowledged: () => true,
};
const INCREMENT = {
  ...SCRIPT,
  name: "increment",
  source: "return redis.call('INCR', KEYS[1])",
  digest: "61636018f4e6b5817b89791bbed242f93fa089e3",
};
const clients = testClients();

describe.each([
  { version: 5, createClient: createClient5 },
  { version: 6, createClient: createClient6 as unknown as typeof createClient5 },
])("node-redis $version", ({ createClient }) => {
  if (!realRedis()) return;

  test.each<NodeRedisStoreOptions>([{}, { acks: { replicas: 1, timeoutMs: 10, onTooFew: "warn" } }])(
    "answers the app's next command after two scripts time out during a restart (%j)",
    async (options) => {
      await using server = await startRedisServer();
      const client = clients.keep(createClient({ url: server.url }));
      await client.connect();
      const store = nodeRedisStore(client, { ...options, retry: { retries: 0 } });
      await store.run(SCRIPT, [], []);
      await server.kill();
      await vi.waitUntil(() => !client.isReady, 5000);
      const timeOut = () =>
        expect(store.run(SCRIPT, [], [], { budgetMs: 100 })).rejects.toMatchObject({ code: "unavailable" });
      await Promise.all([timeOut(), timeOut()]);

      const onReply = vi.fn();
      client.ping().then(onReply, onReply);
      await server.restart();
      await vi.waitFor(() => expect(onReply).toHaveBeenCalledWith("PONG"), 10_000);
      expect(await client.info("commandstats")).not.toMatch(/cmdstat_(eval|wait)/);
    },
  );

  test("sends the scripts of all its stores in order on reconnecting, even if the app closes it promptly", async () => {
    await using server = await startRedisServer();
    const client = createClient({ url: server.url, socket: { reconnectStrategy: () => 20 } });
    await client.on("error", () => {}).connect();
    await client.scriptLoad(INCREMENT.source);
    // Closing the port refuses new connections, but keeps the script cache and this connection.
    const admin = clients.ioredis(server);
    await admin.config("SET", "port", "0");
    await admin.call("CLIENT", "KILL", "TYPE", "NORMAL");
    await vi.waitUntil(() => !client.isReady, 5000);

    const counts: Promise<unknown>[] = [];
    for (let i = 0; i < 30; i++) {
      counts.push(nodeRedisStore(client, { timeoutMs: 20_000 }).run(INCREMENT, ["count"], []));
      await nextTurn();
    }
    const acks = { replicas: 1, timeoutMs: 10, onTooFew: "warn" } as const;
    counts.push(nodeRedisStore(client, { timeoutMs: 20_000, acks }).run(INCREMENT, ["count"], []));
    const closed = client.ping().then(() => client.close());
    const [replies] = await Promise.all([
      Promise.all(counts),
      admin.config("SET", "port", server.port),
      closed,
    ]);
    expect(replies).toEqual(counts.map((_, i) => i + 1));
    expect(client.listenerCount("error")).toBe(1);
  });

  test.each(["close", "quit"] as const)(
    "sends a script during the handshake, even if the app then calls %s",
    async (method) => {
      await using server = await startRedisServer();
      await using proxy = await startTcpProxy(server.port);
      const client = createClient({ socket: { host: "127.0.0.1", port: proxy.port } });
      await client.on("error", () => {}).connect();
      const store = nodeRedisStore(client);
      await store.run(INCREMENT, ["count"], []);
      proxy.stall("down");
      proxy.cut();
      await new Promise((resolve) => client.once("connect", resolve));

      const count = store.run(INCREMENT, ["count"], []);
      await nextTurn();
      const closed = client[method]();
      proxy.resume();
      expect(await count).toBe(2);
      await closed;
    },
  );

  test.each(["is destroyed", "stops reconnecting"])(
    "rejects a queued script if the client %s",
    async (ending) => {
      await using server = await startRedisServer();
      let shouldReconnect = true;
      const client = createClient({
        url: server.url,
        socket: { reconnectStrategy: () => shouldReconnect && 20 },
      });
      await client.on("error", () => {}).connect();
      await server.kill();
      await vi.waitUntil(() => !client.isReady, 5000);

      const onSettled = vi.fn();
      nodeRedisStore(client, { timeoutMs: 20_000 }).run(SCRIPT, [], []).then(onSettled, onSettled);
      await nextTurn();
      if (ending === "is destroyed") client.destroy();
      else shouldReconnect = false;
      await vi.waitFor(
        () => expect(onSettled).toHaveBeenCalledWith(expect.objectContaining({ code: "invalid-argument" })),
        5000,
      );
    },
  );
});

test.skipIf(!realRedis())("scripts don't pile up in node-redis 5 if its handshake stalls", async () => {
  await using server = await startRedisServer();
  await using proxy = await startTcpProxy(server.port);
  const client = clients.keep(createClient5({ socket: { host: "127.0.0.1", port: proxy.port } }));
  await client.connect();
  await client.scriptLoad(INCREMENT.source);
  const store = nodeRedisStore(client, { retry: { retries: 0 } });
  proxy.stall("both");
  proxy.cut();
  await new Promise((resolve) => client.once("connect", resolve));

  for (let i = 0; i < 5; i++)
    await expect(store.run(INCREMENT, ["count"], [], { budgetMs: 20 })).rejects.toMatchObject({
      code: "unavailable",
    });
  proxy.resume();
  // Only the first script was sent, before its timeout revealed the stall.
  expect(await client.get("count")).toBe("1");
});
