import { Redis, type RedisConfigNodejs } from "@upstash/redis";
import { Redis as OldestRedis } from "upstash-redis-oldest";
import { afterAll, afterEach, beforeAll } from "vitest";
import { type Gateway, startGateway } from "../../../packages/dev/gateway/index.ts";
import { type RunningEngine, realRedis } from "../../../packages/dev/testing/node/index.ts";
import { createLocks, type EventListener } from "../../../packages/sdk/core/index.ts";
import { type UpstashStoreOptions, upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";

type ClientOptions = Omit<RedisConfigNodejs, "url" | "token"> & { oldest?: boolean };

/** Common client options, plus the oldest supported version. */
export const CLIENT_VARIANTS: [string, ClientOptions][] = [
  ["defaults", {}],
  ["enableAutoPipelining: false", { enableAutoPipelining: false }],
  ["responseEncoding: false", { responseEncoding: false }],
  ["automaticDeserialization: false", { automaticDeserialization: false }],
  ["retry: false", { retry: false }],
  ["retry: { retries: 0 }", { retry: { retries: 0 } }],
  ["readYourWrites: false", { readYourWrites: false }],
  ["@upstash/redis 1.34.5", { oldest: true }],
];

/** Runs a gateway with fault injection for one test file. */
export function testGateway() {
  let engine: RunningEngine | undefined;
  let runningGateway: Gateway | undefined;
  beforeAll(async () => {
    engine = await realRedis()?.start();
    runningGateway = await startGateway({ port: 0, tokens: "secret-token", faults: true, ...engine });
  });
  afterEach(() => runningGateway?.faults.clear());
  afterAll(async () => {
    await runningGateway?.close();
    await engine?.stop();
  });

  const gateway = (): Gateway => {
    if (!runningGateway) throw new Error("the gateway runs only during tests");
    return runningGateway;
  };
  const redis = ({ oldest = false, ...options }: ClientOptions = {}) => {
    const config = { url: gateway().url, token: "secret-token", enableTelemetry: false, ...options };
    return oldest ? (new OldestRedis(config as never) as unknown as Redis) : new Redis(config);
  };
  return {
    get gateway() {
      return gateway();
    },
    redis,
    locks: (client?: ClientOptions, store?: UpstashStoreOptions, onEvent?: EventListener) =>
      createLocks({ store: upstashStore(redis(client), store), ...(onEvent && { onEvent }) }),
  };
}
