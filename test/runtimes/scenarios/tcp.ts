import { handOver } from "./handover.ts";
import { lazy, type Scenario } from "./scenario.ts";

/** Scenarios for runtimes with TCP. Redis clients are imported lazily because other runtimes can't load them. */
export const tcpScenarios: readonly Scenario[] = [
  lazy("holdfast/redis/ioredis", async () => {
    const [{ Redis }, { ioredisStore }] = await Promise.all([
      import("ioredis"),
      import("holdfast/redis/ioredis"),
    ]);
    return async (world) => {
      const client = new Redis(world.redis?.url ?? "");
      await handOver(ioredisStore(client), world).finally(() => client.quit());
    };
  }),
  lazy("holdfast/redis/node-redis", async () => {
    const [{ createClient }, { nodeRedisStore }] = await Promise.all([
      import("redis"),
      import("holdfast/redis/node-redis"),
    ]);
    return async (world) => {
      const client = await createClient({ url: world.redis?.url ?? "" }).connect();
      await handOver(nodeRedisStore(client), world).finally(() => client.close());
    };
  }),
];
