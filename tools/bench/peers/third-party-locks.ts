import { Lock, type LockCreateConfig } from "@upstash/lock";
import { Redis } from "@upstash/redis";
import { Verrou } from "@verrou/core";
import { redisStore } from "@verrou/core/drivers/redis";
import { Mutex } from "redis-semaphore";
import Redlock from "redlock";
import { createLock, IoredisAdapter } from "redlock-universal";
import {
  type CountedRedis,
  createRedis,
  type Peer,
  type PeerClient,
  withVersion,
} from "./lock-library-interface.ts";

type Client = Pick<PeerClient, "acquire"> & Partial<PeerClient>;

/** Wraps a library that connects directly to Redis. */
function tcpPeer(
  library: Parameters<typeof withVersion>[0],
  createClient: (redis: CountedRedis, pttl: (key: string) => Promise<number>) => Client,
): Peer {
  return {
    name: withVersion(library),
    tcp: true,
    async connect({ tcpPort, call }) {
      if (tcpPort === undefined) throw new Error("this engine cannot be reached over TCP");
      const redis = createRedis(tcpPort);
      await redis.connect();
      return {
        commandCount: () => redis.sentCommands,
        close: async () => redis.disconnect(),
        ...createClient(redis, async (key) => Number(await call("command", "PTTL", key))),
      };
    },
  };
}

export const redisSemaphore: Peer = tcpPeer("redis-semaphore", (redis, pttl) => {
  const heldMutexes: Mutex[] = [];
  return {
    async acquire(name, ttlMs) {
      const mutex = new Mutex(redis, name, {
        lockTimeout: ttlMs,
        acquireTimeout: Number.POSITIVE_INFINITY,
      });
      await mutex.acquire();
      return { release: () => mutex.release() };
    },
    async holdAndRenew(name, ttlMs, onLost) {
      const mutex = new Mutex(redis, name, { lockTimeout: ttlMs, onLockLost: onLost });
      heldMutexes.push(mutex);
      await mutex.acquire();
    },
    remainingMs: (name) => pttl(`mutex:${name}`),
    async close() {
      // Renewing on a closed connection would cause an unhandled rejection.
      for (const mutex of heldMutexes) mutex.stopRefresh();
      redis.disconnect();
    },
  };
});

/** Resolves when `using` starts its callback, which runs until the lock is lost. */
function holdUntilLost(
  using: (callback: (signal: AbortSignal) => Promise<void>) => Promise<unknown>,
  onLost: () => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const callback = async (signal: AbortSignal) => {
      resolve();
      await new Promise((resolveLost) => signal.addEventListener("abort", resolveLost));
      onLost();
    };
    // Releasing fails on an unresponsive server, but that isn't measured here.
    using(callback).catch(reject);
  });
}

/** Configured to retry indefinitely instead of the default ten times. */
export const redlock: Peer = tcpPeer("redlock", (redis, pttl) => {
  const client = new Redlock([redis], { retryCount: -1 });
  // Redlock emits an error event whenever the lock is already held.
  client.on("error", () => {});
  return {
    async acquire(name, ttlMs) {
      const lock = await client.acquire([name], ttlMs);
      return { release: () => lock.release() };
    },
    holdAndRenew: (name, ttlMs, onLost) =>
      holdUntilLost((callback) => client.using([name], ttlMs, callback), onLost),
    remainingMs: pttl,
  };
});

/** Configured to retry indefinitely, with its default delay. */
export const redlockUniversal: Peer = tcpPeer("redlock-universal", (redis, pttl) => {
  const adapter = new IoredisAdapter(redis);
  return {
    async acquire(key, ttl) {
      const lock = createLock({ adapter, key, ttl, retryAttempts: Number.MAX_SAFE_INTEGER });
      const handle = await lock.acquire();
      return { release: () => lock.release(handle) };
    },
    holdAndRenew: (key, ttl, onLost) =>
      holdUntilLost((callback) => createLock({ adapter, key, ttl }).using(callback), onLost),
    remainingMs: pttl,
  };
});

/** Verrou doesn't renew locks, so it never reports a loss. */
export const verrou: Peer = tcpPeer("@verrou/core", (redis) => {
  const driver = redisStore({ connection: redis as never });
  const locks = new Verrou({ default: "redis", stores: { redis: { driver } } });
  return {
    async acquire(name, ttlMs) {
      const lock = locks.createLock(name, ttlMs);
      if (!(await lock.acquire())) throw new Error("verrou did not get the lock");
      return { release: () => lock.release() };
    },
  };
});

/** The default polling interval of `@upstash/lock`. */
const DEFAULT_DELAY_MS = 100;

/** Configured to retry indefinitely. With the default three attempts, most waiters would never get the lock. */
export function upstashLock(delayMs: number = DEFAULT_DELAY_MS): Peer {
  const retry = { attempts: Number.MAX_SAFE_INTEGER, delay: delayMs };
  return {
    name: `${withVersion("@upstash/lock")}${delayMs === DEFAULT_DELAY_MS ? "" : ` (delay ${delayMs} ms)`}`,
    async connect({ url, token }) {
      // The same class at runtime, but each module system declares its own type.
      const redis = new Redis({ url, token, enableTelemetry: false }) as unknown as LockCreateConfig["redis"];
      return {
        async acquire(name, ttlMs, marker) {
          const lock = new Lock({ id: name, redis, lease: ttlMs, retry });
          if (!(await lock.acquire({ uuid: marker }))) throw new Error("@upstash/lock did not get the lock");
          return { release: () => lock.release() };
        },
        commandCount: () => 0,
        close: async () => {},
      };
    },
  };
}
