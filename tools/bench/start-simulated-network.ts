import { type RedisServer, startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { type RemoteProcess, startRemoteProcess } from "../../test/support/child-process-rpc.ts";
import type { NetworkCalls } from "./network-simulator-process.ts";

export type EngineName = "redis-server" | "embedded";

/** A gateway, and TCP access to the same engine with the same delay. */
export interface Network extends Pick<RemoteProcess<NetworkCalls>, "call">, AsyncDisposable {
  /** The engine and its version. */
  readonly database: string;
  readonly url: string;
  readonly token: string;
  /** The engine's TCP port. Undefined for the embedded engine, which doesn't support TCP. */
  readonly tcpPort: number | undefined;
  /** Direct access to the engine, with no delay. */
  readonly redis: RedisServer | undefined;
}

export async function startNetwork(engine: EngineName): Promise<Network> {
  await using stack = new AsyncDisposableStack();
  const redis = engine === "redis-server" ? stack.use(await startRedisServer()) : undefined;
  const { call } = stack.use(
    await startRemoteProcess<NetworkCalls>(
      new URL("./network-simulator-process.ts", import.meta.url),
      "the gateway",
      {
        args: redis ? [redis.url] : [],
      },
    ),
  );
  const addresses = await call("addresses");
  const owned = stack.move();
  return {
    ...addresses,
    token: "local-token",
    redis,
    call,
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}
