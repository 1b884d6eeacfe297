import { Lock, type LockCreateConfig } from "@upstash/lock";
import { Redis } from "@upstash/redis/cloudflare";
import { createWorker, POLL_MS, sleep, TTL_MS } from "./create-worker.ts";

// Releases in the background, like Holdfast. However, @upstash/lock can't piggyback reads or writes on lock requests.

export default createWorker(({ url, token }, waitUntil) => {
  const redis = new Redis({ url, token, enableTelemetry: false, automaticDeserialization: false });

  /** Returns `undefined` if the lock was held on every attempt. */
  async function withLock<T>(name: string, attempts: number, fn: () => Promise<T>): Promise<T | undefined> {
    const lock = new Lock({
      id: `lock:${name}`,
      // The same class at runtime, but each entry point declares its own type.
      redis: redis as unknown as LockCreateConfig["redis"],
      lease: TTL_MS,
      retry: { attempts, delay: attempts > 1 ? POLL_MS : 0 },
    });
    if (!(await lock.acquire())) return undefined;
    try {
      return await fn();
    } finally {
      waitUntil(lock.release());
    }
  }

  return {
    locked: (name, fn) => withLock(name, Number.MAX_SAFE_INTEGER, fn),
    update: (key, change) =>
      withLock(key, Number.MAX_SAFE_INTEGER, async () =>
        redis.set(key, await change(await redis.get<string>(key))),
      ),
    async once(key, compute) {
      const computeAndStore = async () => {
        // Another caller may have finished since the first read.
        const stored = await redis.get<string>(key);
        if (stored !== null) return stored;
        const result = await compute();
        await redis.set(key, result, { px: TTL_MS });
        return result;
      };
      for (;;) {
        const result = (await redis.get<string>(key)) ?? (await withLock(key, 1, computeAndStore));
        if (result !== undefined) return result;
        await sleep(POLL_MS);
      }
    },
  };
});
