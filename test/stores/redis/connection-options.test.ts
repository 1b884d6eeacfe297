import { Redis as Redis5 } from "ioredis";
import { createClient as createClient5 } from "redis";
import { createClientPool } from "redis-6";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { freePort } from "../../../packages/dev/testing/node/free-port.ts";
import { type RedisServer, realRedis, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { createLocks, type Store } from "../../../packages/sdk/core/index.ts";
import { ioredisStore, nodeRedisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { CERTIFICATE, CERTIFICATE_FILE } from "../../support/loopback-certificate.ts";
import { testClients } from "./client-factories.ts";

/** The permissions listed in docs/reference/settings.md, plus those TCP clients need. */
const USER =
  "locks on >password resetkeys ~holdfast:* resetchannels &holdfast:* -@all +eval +evalsha +subscribe +publish +time +get +set +del +exists +pexpire +hdel +hget +hmget +hset +mget +restore +zadd +zcount +zrange +zrangebyscore +zrem +zremrangebyscore +zrevrange +zscore +scan +hello +info +ping";

let server: RedisServer;
let tlsPort: number;
if (realRedis())
  beforeAll(async () => {
    tlsPort = await freePort();
    const tls = [
      "--tls-port",
      `${tlsPort}`,
      "--tls-cert-file",
      CERTIFICATE_FILE,
      "--tls-key-file",
      CERTIFICATE_FILE,
    ];
    server = await startRedisServer({
      args: [...tls, "--tls-auth-clients", "no", "--user", ...USER.split(" ")],
    });
  });
afterAll(async () => {
  await server?.stop();
});
const clients = testClients();
let names = 0;

/** Clients with options that could change requests or replies. */
const stores: Record<string, (server: RedisServer) => Store | Promise<Store>> = {};
for (const options of [
  {},
  { stringNumbers: true },
  { enableAutoPipelining: true },
  { keyPrefix: "app:" },
  { keyPrefix: "a*[b]?:" },
  { enableOfflineQueue: false },
  { maxRetriesPerRequest: null },
  { maxRetriesPerRequest: 0 },
  { commandTimeout: 1000 },
  { showFriendlyErrorStack: true },
  { protocol: 3 as const },
  { protocol: 3 as const, replyMapping: "resp3" as const },
  { autoResendUnfulfilledCommands: false, autoResubscribe: false, db: 3 },
])
  stores[`ioredis ${JSON.stringify(options)}`] = async (server) => {
    const client = clients.ioredis(server, options);
    // Without an offline queue, the application has to wait until the client is ready.
    if ("enableOfflineQueue" in options) await new Promise((resolve) => client.once("ready", resolve));
    return ioredisStore(client);
  };
for (const [shown, options] of Object.entries({
  "{}": {},
  "{ RESP: 2 }": { RESP: 2 as const },
  "{ RESP: 3 }": { RESP: 3 as const },
  "with strings mapped to Buffers": { commandOptions: { typeMapping: { 36: Buffer, 43: Buffer } } },
  "with numbers mapped to strings": { commandOptions: { typeMapping: { 58: String } } },
  "{ keyPrefix }": { keyPrefix: "app:" },
  "{ disableOfflineQueue, database }": { disableOfflineQueue: true, database: 3 },
  "{ pingInterval }": { pingInterval: 100 },
}))
  stores[`node-redis ${shown}`] = async (server) =>
    nodeRedisStore(await clients.nodeRedis(server, options as object));
stores["a node-redis pool"] = async ({ url }) => {
  const pool = clients.keep(createClientPool({ url }, { minimum: 1, maximum: 3 }));
  return nodeRedisStore((await pool.connect()) ?? pool);
};
for (const options of [{}, { stringNumbers: true, enableAutoPipelining: true, keyPrefix: "app:" }])
  stores[`ioredis 5 ${JSON.stringify(options)}`] = ({ port }) =>
    ioredisStore(clients.keep(new Redis5({ port, ...options })));
stores["node-redis 5"] = async ({ url }) =>
  nodeRedisStore(await clients.keep(createClient5({ url })).connect());
const login = { username: "locks", password: "password" };
stores["ioredis with TLS and minimal ACL permissions"] = () =>
  ioredisStore(clients.ioredis({ port: tlsPort }, { tls: { ca: CERTIFICATE }, ...login }));
stores["node-redis with TLS and minimal ACL permissions"] = async () =>
  nodeRedisStore(
    await clients.nodeRedis({ port: tlsPort }, { socket: { tls: true, ca: CERTIFICATE }, ...login }),
  );

describe.each(Object.entries(stores))("a store using %s", (_, make) => {
  if (!realRedis()) return;
  test("preserves the types of fencing tokens and metadata, and passes a released lock to a waiter", async () => {
    const store = await make(server);
    const locks = createLocks({ store });
    const name = `name-${++names}`;
    const metadata = { text: "1", number: 1, list: ["007", null, true], key: "ключ 🔑" };
    const lease = await locks.acquire(name, { ttlMs: 20_000, metadata });
    expect(typeof lease.fence).toBe("number");
    expect(await locks.inspect(name)).toMatchObject({
      held: true,
      lastFence: lease.fence,
      holders: [{ metadata, fence: lease.fence }],
    });
    expect((await locks.list({ prefix: name, limit: 1000 })).locks).toMatchObject([{ name }]);
    expect(await lease.extend(30_000)).toBeGreaterThan(20_000);

    const waiting = createLocks({ store }).acquire(name);
    waiting.catch(() => {});
    await expect.poll(async () => (await locks.inspect(name)).waiting, { timeout: 5000 }).toBe(1);
    // The waiter subscribes after it has joined the queue.
    await expect.poll(() => clients.ioredis(server).pubsub("CHANNELS"), { timeout: 5000 }).not.toEqual([]);
    expect(await lease.release()).toBe("released");
    const next = await waiting;
    expect(next.fence).toBeGreaterThan(lease.fence);
    expect(await next.release()).toBe("released");
    expect(await locks.acquireAll([name, `${name}-b`])).toMatchObject({ names: [name, `${name}-b`] });
  });
});
