import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Redis } from "ioredis";

/** Much longer than any trade, so that no lease expires. */
export const TTL_MS = 10_000;
/** The book's polling interval. */
const POLL_MS = 1;
const COMPARE_AND_DELETE = `if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) end return 0`;

export type WithLock = <T>(name: string, fn: () => Promise<T>) => Promise<T>;

/** The lock from "Redis in Action" (6.2). It retries SET NX until it succeeds, and releases with compare-and-delete. */
export async function createBookLock(redis: Redis): Promise<WithLock> {
  const digest = (await redis.script("LOAD", COMPARE_AND_DELETE)) as string;
  return async (name, fn) => {
    const key = `lock:${name}`;
    const id = randomUUID();
    while ((await redis.set(key, id, "PX", TTL_MS, "NX")) === null) await sleep(POLL_MS);
    try {
      return await fn();
    } finally {
      await redis.evalsha(digest, 1, key, id);
    }
  };
}
