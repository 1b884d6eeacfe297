import { Redis } from "ioredis";
import { afterAll, afterEach, beforeAll, describe, onTestFinished } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import {
  type RedisServer,
  redisServerPath,
  startRedisServer,
} from "../../packages/dev/testing/node/index.ts";
import {
  createLocks,
  type Locks,
  type LocksOptions,
  restStore,
  type Store,
} from "../../packages/sdk/core/index.ts";
import { TOKEN } from "./fixture.ts";

/** A redis-server shared by another library (over TCP) and Holdfast (through the gateway). */
export interface SharedRedis {
  readonly server: RedisServer;
  readonly gateway: Gateway;
  /** A connection for the other library, closed after the test. */
  redis(): Redis;
  /** A store that connects through the gateway. */
  store(): Store;
  locks(options?: Partial<LocksOptions>): Locks;
  name(): string;
}

let nameCounter = 0;

export function describeWithSharedRedis(
  title: string,
  defineTests: (sharedRedis: SharedRedis) => void,
): void {
  const isRedisMissing = redisServerPath() === null && !process.env.CI;
  describe.skipIf(isRedisMissing)(title, () => defineTests(startSharedRedis()));
}

/** Starts a server for the current suite. */
export function startSharedRedis(): SharedRedis {
  let server: RedisServer;
  let gateway: Gateway;
  beforeAll(async () => {
    server = await startRedisServer();
    gateway = await startGateway({ port: 0, tokens: TOKEN, redisUrl: server.url, faults: true });
  });
  afterEach(async () => {
    gateway.faults.clear();
    await server.kill("SIGCONT");
  });
  afterAll(async () => {
    await gateway?.close();
    await server?.stop();
  });
  const store = () => restStore({ url: gateway.url, token: TOKEN });
  return {
    get server() {
      return server;
    },
    get gateway() {
      return gateway;
    },
    redis() {
      const connection = new Redis(server.url);
      // These tests expect connection errors.
      connection.on("error", () => {});
      onTestFinished(() => connection.disconnect());
      return connection;
    },
    store,
    locks: (options) => createLocks({ store: store(), ...options }),
    name: () => `rival-${++nameCounter}`,
  };
}
