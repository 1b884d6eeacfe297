import { redisServerPath } from "../../packages/dev/testing/node/redis-process.ts";
import { installRedisServer } from "../installers/redis-server.ts";

// Installs a database server for `npm start` if there isn't one. It goes in this checkout, where `npm test` also finds
// it. If that fails, the gateway runs Valkey as WebAssembly.

if (!process.env.HOLDFAST_REDIS_SERVER && redisServerPath() === null) {
  try {
    installRedisServer();
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n`);
  }
}
