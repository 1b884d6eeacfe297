import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { Cluster as Cluster5, Redis as Redis5 } from "ioredis";
import { Redis } from "ioredis-6";
import { createClient as createClient5, createCluster as createCluster5 } from "redis";
import { createClient, createClientPool, createCluster, createSentinel } from "redis-6";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type RedisServer, realRedis, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { ioredisStore, nodeRedisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { singleNodeStores, testClients } from "./client-factories.ts";

const offline = () => new Redis({ lazyConnect: true });

const foreign = [undefined, null, "redis://127.0.0.1", {}];
test.each([
  [ioredisStore, "ioredisStore(new Redis(url))", [{ status: "ready" }, createClient(), offline().pipeline()]],
  [nodeRedisStore, "createClient({ url }).connect()", [{ isOpen: true }, offline(), createClient().multi()]],
])(
  "%o throws if its argument isn't a supported client, and the error says what to pass",
  (store, right, others) => {
    for (const client of [...foreign, ...others])
      expect(() => store(client as never)).toThrow(
        expect.objectContaining({ code: "invalid-argument", message: expect.stringContaining(right) }),
      );
  },
);

test.each([{ timeoutMs: 0 }, { timeout: 1 }, null])(
  "P12 ioredisStore and nodeRedisStore throw immediately for the invalid options %j",
  (options) => {
    const refused = expect.objectContaining({ code: "invalid-argument" });
    expect(() => ioredisStore(offline(), options as never)).toThrow(refused);
    expect(() => nodeRedisStore(createClient(), options as never)).toThrow(refused);
  },
);

test("ioredisStore and nodeRedisStore accept the supported client types and versions", () => {
  const rootNodes = [{ url: "redis://127.0.0.1:1" }];
  ioredisStore(offline());
  ioredisStore(new Redis5({ lazyConnect: true }));
  ioredisStore(new Cluster5([], { lazyConnect: true }));
  nodeRedisStore(createClient());
  nodeRedisStore(createClient({ RESP: 2, commandOptions: { typeMapping: { 36: Buffer } } }));
  nodeRedisStore(createClientPool());
  nodeRedisStore(createCluster({ rootNodes }));
  nodeRedisStore(createSentinel({ name: "main", sentinelRootNodes: [{ host: "127.0.0.1", port: 1 }] }));
  nodeRedisStore(createClient5());
  nodeRedisStore(createCluster5({ rootNodes }));
});

describe("a store's Redis client", () => {
  if (!realRedis()) return;
  const clients = testClients();
  let server: RedisServer;
  beforeAll(async () => {
    server = await startRedisServer();
  });
  afterAll(() => server?.stop());

  const refused = (cure: string) => ({
    code: "invalid-argument",
    message: expect.stringContaining(cure),
  });
  const script = {
    name: "one",
    source: "return 1",
    digest: "e0e1f9fabfc9d4800c877a703b823ac0578ff8db",
    keyLockingDigest: "",
  };
  const run = (store: ReturnType<typeof ioredisStore>) => store.run({ ...script, plain: true }, ["a"], []);

  test.each(Object.entries(singleNodeStores(clients)))(
    "%s: a new client runs only two scripts for its first acquire and release if the server has them cached",
    async (_, open) => {
      const scriptsRun = async () => {
        const stats = await clients.ioredis(server).info("commandstats");
        const calls = [...stats.matchAll(/cmdstat_eval(?:sha)?:calls=(\d+)/g)].map(([, count]) =>
          Number(count),
        );
        return calls.reduce((sum, count) => sum + count, 0);
      };
      const pair = async () => {
        const locks = createLocks({ store: await open(server) });
        await (await locks.acquire("n1")).release();
      };
      // Loads the scripts.
      await pair();
      const before = await scriptsRun();
      await pair();
      expect((await scriptsRun()) - before).toBe(2);
    },
  );

  test("the first request connects an ioredis client with lazyConnect", async () => {
    const client = clients.ioredis(server, { lazyConnect: true });
    expect(client.status).toBe("wait");
    expect(await run(ioredisStore(client))).toBe(1);
  });

  test("a request rejects and says to create a new client after ioredis quit()", async () => {
    const client = clients.ioredis(server);
    const store = ioredisStore(client);
    expect(await run(store)).toBe(1);
    await client.quit();
    await expect.poll(() => client.status, { timeout: 5000 }).toBe("end");
    await expect(run(store)).rejects.toMatchObject(refused("Create a new one"));
  });

  test.each([
    ["6", (port: number) => new Redis({ port, retryStrategy: () => 60_000 })],
    ["5", (port: number) => new Redis5({ port, retryStrategy: () => 60_000 })],
  ])(
    "a request rejects and says to create a new client if ioredis %s was disconnected while reconnecting",
    async (_, connect) => {
      const closing = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
      await once(closing, "listening");
      const client = connect((closing.address() as AddressInfo).port);
      client.on("error", () => {});
      await expect.poll(() => client.status, { timeout: 5000 }).toBe("reconnecting");
      client.disconnect();
      closing.close();
      const store = ioredisStore(client, { retry: { retries: 0 }, timeoutMs: 1000 });
      await expect(run(store)).rejects.toMatchObject(refused("Create a new one"));
    },
  );

  test("a request rejects with invalid-argument if ioredis is in subscriber or monitor mode", async () => {
    const subscriber = clients.ioredis(server, { protocol: 2 });
    await subscriber.subscribe("channel");
    await expect(run(ioredisStore(subscriber))).rejects.toMatchObject(refused("client.duplicate()"));
    const monitor = await clients.ioredis(server).monitor();
    await expect(run(ioredisStore(monitor))).rejects.toMatchObject(refused("its own client"));
    monitor.disconnect();
  });

  test("a request rejects with invalid-argument if node-redis isn't connected", async () => {
    const client = createClient({ url: server.url });
    const store = nodeRedisStore(client);
    await expect(run(store)).rejects.toMatchObject(refused("await client.connect()"));
    await client.connect();
    expect(await run(store)).toBe(1);
    await client.close();
    await expect(run(store)).rejects.toMatchObject(refused("await client.connect()"));
  });

  test("a request on a subscribed node-redis client rejects with RESP 2 and succeeds with RESP 3", async () => {
    for (const RESP of [2, 3] as const) {
      const client = await clients.nodeRedis(server, { RESP } as object);
      await client.subscribe("channel", () => {});
      const running = run(nodeRedisStore(client));
      if (RESP === 2) await expect(running).rejects.toMatchObject(refused("client.duplicate()"));
      else expect(await running).toBe(1);
    }
  });
});
