export {
  type RedisCluster,
  type RedisClusterOptions,
  type ReplicatedRedis,
  type ReplicatedRedisOptions,
  startRedisCluster,
  startReplicatedRedis,
} from "./cluster-and-replicas.ts";
export { redisServerPath } from "./redis-process.ts";
export { type RedisServer, type RedisServerOptions, startRedisServer } from "./redis-server.ts";
export { engines, type RunningEngine, realRedis, type TestEngine } from "./redis-test-engines.ts";
