import { afterAll, beforeAll, describe, expect, test } from "vitest";
import {
  type RedisCluster,
  type RedisServer,
  realRedis,
  startRedisCluster,
  startRedisServer,
} from "../../../packages/dev/testing/node/index.ts";
import type { Reply, Store } from "../../../packages/sdk/core/index.ts";
import { isFirst } from "../../../packages/sdk/first/index.ts";
import { clusterStores, singleNodeStores, testClients } from "./client-factories.ts";

const clients = testClients();

/** Two clients race for the same keys, which span all masters in a cluster. */
async function expectOneFirstForEachKey(stores: readonly Store[]): Promise<void> {
  const ask = (key: string) => Promise.all(stores.map((store) => isFirst(key, { forMs: 600_000, store })));
  const answers = await Promise.all(Array.from({ length: 12 }, () => ask(crypto.randomUUID())));
  for (const pair of answers) expect(pair.sort()).toEqual([false, true]);
}

describe.runIf(realRedis())("isFirst", () => {
  let server: RedisServer;
  let cluster: RedisCluster;
  beforeAll(async () => {
    [server, cluster] = await Promise.all([startRedisServer(), startRedisCluster({ masters: 3 })]);
  });
  afterAll(() => Promise.all([server?.stop(), cluster?.stop()]));

  test.each(Object.entries(singleNodeStores(clients)))(
    "returns true for exactly one of two concurrent callers with %s",
    async (_, make) => {
      await expectOneFirstForEachKey([await make(server), await make(server)]);
    },
  );

  test.each(Object.entries(clusterStores(clients)))(
    "returns true for exactly one of two concurrent callers with %s on a cluster",
    async (_, make) => {
      await expectOneFirstForEachKey([await make(cluster), await make(cluster)]);
    },
  );

  test("returns true for exactly one of two concurrent callers with a custom store that only implements run", async () => {
    const client = clients.ioredis(server);
    const store: Store = {
      run: ({ source }, keys, args) => client.eval(source, keys.length, ...keys, ...args) as Promise<Reply>,
    };
    await expectOneFirstForEachKey([store, store]);
  });
});
