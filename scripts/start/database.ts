import { redisServerPath } from "../../packages/dev/testing/node/redis-process.ts";
import { bringRedisServer } from "../programs/redis-server.ts";

// Installs a database server for `npm start` if this machine has none: into this folder, where `npm test` finds it
// too. If that is not possible, the gateway runs Valkey as WebAssembly.

if (!process.env.HOLDFAST_REDIS_SERVER && redisServerPath() === null) {
  process.stderr.write("Installing a Redis server, once\n");
  try {
    bringRedisServer();
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n`);
  }
}
