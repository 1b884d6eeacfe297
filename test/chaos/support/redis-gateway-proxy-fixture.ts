import { Redis } from "ioredis";
import { startGateway } from "../../../packages/dev/gateway/index.ts";
import { type RedisServer, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import {
  createLocks,
  type LockEvent,
  type Locks,
  type RestStoreOptions,
  restStore,
  type Store,
} from "../../../packages/sdk/core/index.ts";
import { TOKEN } from "../../support/fixture.ts";
import { startTcpProxy, type TcpProxy } from "../../support/tcp-proxy.ts";

/** `client → gatewayProxy → gateway → redis-server`: real processes dedicated to one test. */
export interface ChaosFixture extends AsyncDisposable {
  readonly server: RedisServer;
  /** The gateway URL for clients. */
  readonly url: string;
  readonly gatewayProxy: TcpProxy;
  /** A direct connection to redis-server, which reconnects after a restart. */
  readonly redis: Redis;
  /** Creates an independent store. */
  store(options?: Pick<RestStoreOptions, "fetch">): Store;
  /** Creates a client with its own store. */
  client(options?: Pick<RestStoreOptions, "fetch">): { locks: Locks; events: readonly LockEvent[] };
}

/** @param redisArgs - Additional arguments for `redis-server`. */
export async function startChaosFixture(redisArgs: readonly string[] = []): Promise<ChaosFixture> {
  await using stack = new AsyncDisposableStack();
  const server = stack.use(await startRedisServer({ args: redisArgs }));
  const gateway = await startGateway({ port: 0, tokens: TOKEN, redisUrl: server.url });
  stack.defer(() => gateway.close());
  const gatewayProxy = stack.use(await startTcpProxy(gateway.port));
  const redis = new Redis({ port: server.port, retryStrategy: () => 20, maxRetriesPerRequest: null });
  // Connection errors are expected because tests stop the server.
  redis.on("error", () => {});
  stack.defer(() => redis.disconnect());
  const url = `http://127.0.0.1:${gatewayProxy.port}`;
  const store: ChaosFixture["store"] = (options) => restStore({ url, token: TOKEN, ...options });
  const resources = stack.move();
  return {
    server,
    url,
    gatewayProxy,
    redis,
    store,
    client(options) {
      const events: LockEvent[] = [];
      const locks = createLocks({ store: store(options), onEvent: (event) => void events.push(event) });
      return { locks, events };
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}
