import { connect, createServer, type Server } from "node:net";
import { Redis } from "ioredis-6";
import { createClientPool, createCluster, createSentinel } from "redis-6";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type RedisServer, realRedis, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { type AcksOptions, createLocks, type Store } from "../../../packages/sdk/core/index.ts";
import { ioredisStore, nodeRedisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { testClients } from "./client-factories.ts";

/** Long enough that a script's reply arrives well before the reply to its WAIT. */
const acks: AcksOptions = { replicas: 1, timeoutMs: 150, onTooFew: "warn" };

describe("the acks option with a client that might send WAIT on a different connection", () => {
  const [host, port] = ["127.0.0.1", 1];
  test.each<[string, () => Store]>([
    [
      "createCluster",
      () => nodeRedisStore(createCluster({ rootNodes: [{ socket: { host, port } }] }), { acks }),
    ],
    [
      "createSentinel",
      () => nodeRedisStore(createSentinel({ name: "main", sentinelRootNodes: [{ host, port }] }), { acks }),
    ],
    ["Cluster", () => ioredisStore(new Redis.Cluster([{ host, port }], { lazyConnect: true }), { acks })],
  ])("throws an invalid-argument error that names the client type: %s", (kind, make) => {
    expect(make).toThrow(
      expect.objectContaining({ code: "invalid-argument", message: expect.stringContaining(kind) }),
    );
  });
});

const clients = testClients();
const keyPrefix = "app:";
const socket = { reconnectStrategy: () => 10 };
const stores: Record<string, (port: number) => Promise<Store>> = {
  "node-redis": async (port) =>
    nodeRedisStore(await clients.nodeRedis({ port }, { socket, keyPrefix } as object), { acks }),
  async "a node-redis pool"(port) {
    const options = { socket: { host: "127.0.0.1", port, ...socket }, keyPrefix };
    const client = clients.keep(createClientPool(options as object, { minimum: 2 }));
    await client.connect();
    return nodeRedisStore(client, { acks });
  },
};
for (const enableAutoPipelining of [false, true])
  stores[`ioredis, auto-pipelining: ${enableAutoPipelining}`] = async (port) =>
    ioredisStore(clients.ioredis({ port }, { keyPrefix, enableAutoPipelining, retryStrategy: () => 10 }), {
      acks,
    });

let server: RedisServer;
if (realRedis())
  beforeAll(async () => {
    server = await startRedisServer();
  });
afterAll(() => server?.stop());

describe.each(Object.entries(stores))("the acks option with %s", (_, store) => {
  if (!realRedis()) return;

  test("retries the script and WAIT together if the connection drops after the script's reply", async () => {
    const { port, asked, cutNext } = await cuttingProxy(server.port);
    const locks = createLocks({ store: await store(port) });
    cutNext();
    const lease = await locks.tryAcquire("cut");
    expect(lease?.remainingMs()).toBeGreaterThan(0);
    expect(await clients.ioredis(server).exists("app:holdfast:{cut}")).toBe(1);
    await lease?.release();
    expect(asked.cuts).toBe(1);
    const both = asked.connections.filter((verbs) => verbs.includes("WAIT"));
    for (const verbs of both)
      for (const [i, verb] of verbs.entries())
        if (verb === "WAIT") expect(verbs[i - 1], verbs.join(" ")).toMatch(/^EVAL/);
    expect(both.length).toBeGreaterThan(1);
    asked.close();
  });
});

/** Starts a proxy. `cutNext()` makes it drop the next connection that sends WAIT, right after the first reply. */
async function cuttingProxy(to: number) {
  const asked = { connections: [] as string[][], cuts: 0, close: () => {} };
  let armed = false;
  const proxy: Server = createServer((client) => {
    const verbs: string[] = [];
    asked.connections.push(verbs);
    const upstream = connect(to, "127.0.0.1");
    let cut = false;
    client.on("data", (data) => {
      const found = [...String(data).matchAll(/\r\n(EVALSHA|EVAL|WAIT)\r\n/gi)].map(([, verb = ""]) =>
        verb.toUpperCase(),
      );
      verbs.push(...found);
      cut = armed && found.includes("WAIT");
      if (cut) armed = false;
      upstream.write(data);
    });
    upstream.on("data", (data) => {
      client.write(data, () => {
        if (!cut) return;
        asked.cuts++;
        client.destroy();
        upstream.destroy();
      });
    });
    for (const socket of [client, upstream]) socket.on("error", () => {});
    client.on("close", () => upstream.destroy());
    upstream.on("close", () => client.destroy());
  });
  await new Promise<void>((resolve) => proxy.listen(0, "127.0.0.1", resolve));
  asked.close = () => proxy.close();
  const { port } = proxy.address() as { port: number };
  return {
    port,
    asked,
    cutNext: () => {
      armed = true;
    },
  };
}
