import { afterAll, beforeAll, describe } from "vitest";
import { storeContract } from "../../../packages/dev/testing/contract/index.ts";
import {
  type RedisCluster,
  type RedisServer,
  realRedis,
  startRedisCluster,
  startRedisServer,
} from "../../../packages/dev/testing/node/index.ts";
import { clusterStores, singleNodeStores, testClients } from "./client-factories.ts";

const clients = testClients();

describe.concurrent.each(Object.entries(singleNodeStores(clients)))("%s on redis-server", (name, make) => {
  if (!realRedis()) return;
  let server: RedisServer;
  beforeAll(async () => {
    server = await startRedisServer();
  });
  afterAll(() => server?.stop());
  storeContract({ name, makeStore: () => make(server) });
});

describe("on a Redis Cluster with three masters", () => {
  if (!realRedis()) return;
  let cluster: RedisCluster;
  beforeAll(async () => {
    cluster = await startRedisCluster({ masters: 3 });
  });
  afterAll(() => cluster?.stop());
  describe.concurrent.each(Object.entries(clusterStores(clients)))("%s", (name, make) => {
    storeContract({ name: `${name} on a cluster`, makeStore: () => make(cluster) });
  });
});
