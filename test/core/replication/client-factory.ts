import { Redis as UpstashRedis } from "@upstash/redis";
import { createClientPool } from "redis";
import { afterAll } from "vitest";
import { type Gateway, startGateway } from "../../../packages/dev/gateway/index.ts";
import { faultyFetch, type RecordedRequest } from "../../../packages/dev/testing/index.ts";
import type { RedisServer } from "../../../packages/dev/testing/node/index.ts";
import {
  createLocks,
  type LockEvent,
  type Locks,
  restStore,
  type Store,
  type StoreTiming,
} from "../../../packages/sdk/core/index.ts";
import { ioredisStore, nodeRedisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";
import { testClients } from "../../stores/redis/client-factories.ts";

const TOKEN = "token";

export interface Client {
  readonly locks: Locks;
  readonly store: Store;
  readonly events: LockEvent[];
  /** Only recorded for `restStore`. */
  readonly requests: readonly RecordedRequest[];
}

export const STORE_KINDS = ["restStore", "upstashStore", "ioredisStore", "nodeRedisStore", "pool"] as const;
export type StoreKind = (typeof STORE_KINDS)[number];

/** Connects clients to real servers using real client libraries, and closes them after the tests. */
export function createClientFactory(): (
  kind: StoreKind,
  server: RedisServer,
  timing?: StoreTiming,
) => Promise<Client> {
  const libraries = testClients();
  const gateways: Gateway[] = [];
  afterAll(async () => {
    for (const gateway of gateways) await gateway.close();
  });
  const startGatewayFor = async ({ url: redisUrl }: RedisServer) => {
    const gateway = await startGateway({ port: 0, tokens: TOKEN, redisUrl });
    gateways.push(gateway);
    return { url: gateway.url, token: TOKEN };
  };

  return async (kind, server, timing = {}) => {
    const { fetch, requests } = faultyFetch();
    const stores: Record<StoreKind, () => Promise<Store>> = {
      restStore: async () => restStore({ ...(await startGatewayFor(server)), fetch, ...timing }),
      upstashStore: async () =>
        upstashStore(
          new UpstashRedis({ ...(await startGatewayFor(server)), enableTelemetry: false }),
          timing,
        ),
      ioredisStore: async () => ioredisStore(libraries.ioredis(server), timing),
      nodeRedisStore: async () => nodeRedisStore(await libraries.nodeRedis(server), timing),
      async pool() {
        const pool = libraries.keep(createClientPool({ url: server.url }, { minimum: 2 }));
        await pool.connect();
        return nodeRedisStore(pool, timing);
      },
    };
    const store = await stores[kind]();
    const events: LockEvent[] = [];
    const locks = createLocks({ store, onEvent: (event) => events.push(event) });
    return { locks, store, events, requests };
  };
}
