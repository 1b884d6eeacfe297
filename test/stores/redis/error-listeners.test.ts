import type { EventEmitter } from "node:events";
import { Cluster, Redis } from "ioredis-6";
import { createClient as createClient5, createCluster as createCluster5 } from "redis";
import { createClient, createClientPool, createCluster, createSentinel } from "redis-6";
import { expect, test, vi } from "vitest";
import { createLocks, type Store } from "../../../packages/sdk/core/index.ts";
import { ioredisStore, nodeRedisStore } from "../../../packages/sdk/stores/redis/index.ts";

// None of these clients connects.
const rootNodes = [{ url: "redis://127.0.0.1:1" }];
const sentinelRootNodes = [{ host: "127.0.0.1", port: 1 }];

function countListeners(client: EventEmitter): number {
  return client.eventNames().reduce((sum, event) => sum + client.listenerCount(event), 0);
}

function expectNoLeak(client: EventEmitter, createStore: () => Store): void {
  // As in any app. Otherwise, node-redis's `eventNames` would omit the listeners that were added through views.
  client.on("error", () => {});
  createStore();
  const listeners = countListeners(client);
  for (let request = 0; request < 5; request++) createStore();
  expect(countListeners(client)).toBe(listeners);
}

test.each([
  ["client", createClient()],
  ["pool", createClientPool()],
  ["cluster", createCluster({ rootNodes })],
  ["sentinel", createSentinel({ name: "main", sentinelRootNodes })],
  ["5 client", createClient5()],
  ["5 cluster", createCluster5({ rootNodes })],
])(
  "additional stores add no listeners if they use withCommandOptions views of one node-redis %s",
  (_, client) => {
    const viewable = client as ReturnType<typeof createClient>;
    expectNoLeak(viewable, () => nodeRedisStore(viewable.withCommandOptions({ timeout: 1000 })));
  },
);

test.each([
  ["client", new Redis({ lazyConnect: true })],
  ["cluster", new Cluster([], { lazyConnect: true })],
])("additional stores add no listeners if they use proxies of one ioredis %s", (_, client) => {
  expectNoLeak(client, () => ioredisStore(new Proxy(client, {})));
});

test("stores share one error listener while their client connects, and all reject if authentication fails", async () => {
  const Connector = class {
    check = () => true;
    connect = () => new Promise<never>(() => {});
    disconnect() {}
  };
  const client = new Redis({ Connector: Connector as never });
  const calls = Array.from({ length: 5 }, () =>
    createLocks({ store: ioredisStore(client) })
      .inspect("a")
      .catch((error) => error.code),
  );
  await vi.waitFor(() => expect(client).toHaveProperty("offlineQueue.length", 5));
  expect(client.listenerCount("error")).toBe(1);
  client.emit("error", new Error("WRONGPASS invalid username-password pair"));
  expect(await Promise.all(calls)).toEqual(Array(5).fill("unauthorized"));
});
