import { checkHandover } from "./handover.ts";
import { lazyScenario, type Scenario } from "./scenario.ts";

/** Scenarios for runtimes with TCP. Redis clients are imported lazily because other runtimes can't load them. */
export const tcpScenarios: readonly Scenario[] = [
  lazyScenario("holdfast/redis/ioredis", async () => {
    const [{ Redis }, { ioredisStore }] = await Promise.all([
      import("ioredis"),
      import("holdfast/redis/ioredis"),
    ]);
    return async (context) => {
      const client = new Redis(context.redis?.url ?? "");
      await checkHandover(ioredisStore(client), context).finally(() => client.quit());
    };
  }),
  lazyScenario("holdfast/redis/node-redis", async () => {
    const [{ createClient }, { nodeRedisStore }] = await Promise.all([
      import("redis"),
      import("holdfast/redis/node-redis"),
    ]);
    return async (context) => {
      const client = await createClient({ url: context.redis?.url ?? "" }).connect();
      await checkHandover(nodeRedisStore(client), context).finally(() => client.close());
    };
  }),
];
