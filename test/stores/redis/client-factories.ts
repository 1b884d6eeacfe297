import { Cluster, type ClusterOptions, Redis, type RedisOptions } from "ioredis-6";
import { createClient, createCluster, type RedisClientOptions, type RedisClientType } from "redis-6";
import { afterAll } from "vitest";
import type { RedisCluster, RedisServer } from "../../../packages/dev/testing/node/index.ts";
import type { Store } from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/ioredis/index.ts";
import { nodeRedisStore } from "../../../packages/sdk/stores/redis/node-redis/index.ts";

type Port = Pick<RedisServer, "port">;

interface Closable {
  on(event: "error", listener: () => void): unknown;
  /** node-redis only. */
  destroy?(): unknown;
  /** ioredis only. */
  disconnect?(): unknown;
}

export type TestClients = ReturnType<typeof testClients>;

export function testClients() {
  const openClients: Closable[] = [];
  afterAll(() => {
    for (const client of openClients) client.destroy ? client.destroy() : client.disconnect?.();
  });
  /** Ignores the client's errors and closes it after the file's tests. */
  function keep<Client extends Closable>(client: Client): Client {
    client.on("error", () => {});
    openClients.push(client);
    return client;
  }
  return {
    keep,
    ioredis: ({ port }: Port, options: RedisOptions = {}) =>
      keep(new Redis(port, "127.0.0.1", options as object)),
    ioredisCluster: (cluster: RedisCluster, options: ClusterOptions = {}) =>
      keep(new Cluster(listNodes(cluster), options as object)),
    async nodeRedis({ port }: Port, { socket, ...options }: RedisClientOptions = {}) {
      const socketOptions = { host: "127.0.0.1", port, ...socket } as object;
      const client = keep(createClient({ socket: socketOptions, ...options }));
      return (await client.connect()) as unknown as RedisClientType;
    },
    nodeRedisCluster: (cluster: RedisCluster) =>
      keep(createCluster({ rootNodes: listNodes(cluster).map((socket) => ({ socket })) })),
  };
}

function listNodes({ masters }: RedisCluster): { host: string; port: number }[] {
  return masters.map(({ port }) => ({ host: "127.0.0.1", port }));
}

/** A store factory for each Redis client library. */
export type StoreFactories = Record<string, (server: RedisServer) => Store | Promise<Store>>;

export function singleNodeStores(clients: TestClients): StoreFactories {
  return {
    async ioredisStore(server) {
      const client = clients.ioredis(server);
      // Connect first, because the contract tests use short leases.
      await client.ping();
      return ioredisStore(client);
    },
    nodeRedisStore: async (server) => nodeRedisStore(await clients.nodeRedis(server)),
  };
}

/** @param isConnected Whether to connect the clients before use. */
export function clusterStores(
  clients: TestClients,
  isConnected = true,
): Record<string, (cluster: RedisCluster) => Promise<Store>> {
  return {
    async ioredisStore(cluster) {
      const client = clients.ioredisCluster(cluster);
      if (isConnected) await client.ping();
      return ioredisStore(client);
    },
    async nodeRedisStore(cluster) {
      const client = clients.nodeRedisCluster(cluster);
      const connecting = client.connect();
      if (isConnected) await connecting;
      return nodeRedisStore(client);
    },
  };
}
