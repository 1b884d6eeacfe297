import { Redis } from "ioredis";
import { expect, vi } from "vitest";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { type RedisServer, startRedisServer } from "../../packages/dev/testing/node/index.ts";

/** Starts a cluster whose only node serves every hash slot, which is how a hosted cluster's proxy looks to a client. */
export async function startSingleAddressCluster(): Promise<RedisServer> {
  const args = ["--cluster-enabled", "yes", "--cluster-port", String(await freePort())];
  const server = await startRedisServer({ args });
  const redis = new Redis(server.url);
  await redis.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
  await vi.waitFor(
    async () => expect(await redis.call("CLUSTER", "INFO")).toContain("cluster_state:ok"),
    15_000,
  );
  redis.disconnect();
  return server;
}
