import { afterAll, beforeAll, describe } from "vitest";
import { type RedisServer, realRedis, startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { objectStore } from "../stores/durable-object/support/object-helpers.ts";
import { withRuntime } from "../stores/durable-object/support/workerd-process.ts";
import { singleNodeStores, testClients } from "../stores/redis/client-factories.ts";
import { clientsFor } from "./calls.ts";
import { testProgress } from "./scenarios.ts";

const runtime = withRuntime();
const redisClients = testClients();

testProgress({
  "the Durable Object": { connect: (link) => clientsFor(objectStore(runtime, { fetch: link.wrapFetch() })) },
});

describe.runIf(realRedis())("with redis-server", () => {
  let server: RedisServer;
  beforeAll(async () => {
    server = await startRedisServer();
  });
  afterAll(() => server?.stop());

  for (const [name, createStore] of Object.entries(singleNodeStores(redisClients))) {
    // Callers share a connection, because their links decide the order in which requests reach it.
    let store: ReturnType<typeof createStore> | undefined;
    testProgress({
      [name]: {
        async connect(link) {
          store ??= createStore(server);
          return clientsFor(link.wrapStore(await store));
        },
      },
    });
  }
});
