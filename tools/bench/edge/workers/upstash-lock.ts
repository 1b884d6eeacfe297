import { Lock, type LockCreateConfig } from "@upstash/lock";
import { Redis } from "@upstash/redis/cloudflare";
import { POLL_MS, sleep, TTL_MS, worker } from "./worker.ts";

// Releases in the background, like Holdfast. However, @upstash/lock can't piggyback reads or writes on lock requests.

export default worker(({ url, token }, waitUntil) => {
  const redis = new Redis({ url, token, enableTelemetry: false, automaticDeserialization: false });

  /** Returns `undefined` if the lock was held on every attempt. */
  async function locked<T>(name: string, attempts: number, work: () => Promise<T>): Promise<T | undefined> {
    const lock = new Lock({
      id: `lock:${name}`,
      // The same class at runtime, but each entry point declares its own type.
      redis: redis as unknown as LockCreateConfig["redis"],
      lease: TTL_MS,
      retry: { attempts, delay: attempts > 1 ? POLL_MS : 0 },
    });
    if (!(await lock.acquire())) return undefined;
    try {
      return await work();
    } finally {
      waitUntil(lock.release());
    }
  }

  return {
    locked: (name, work) => locked(name, Number.MAX_SAFE_INTEGER, work),
    update: (key, change) =>
      locked(key, Number.MAX_SAFE_INTEGER, async () => redis.set(key, change(await redis.get<string>(key)))),
    async once(key, compute) {
      const computeAndKeep = async () => {
        // Another caller may have finished since the first read.
        const kept = await redis.get<string>(key);
        if (kept !== null) return kept;
        const result = await compute();
        await redis.set(key, result, { px: TTL_MS });
        return result;
      };
      for (;;) {
        const result = (await redis.get<string>(key)) ?? (await locked(key, 1, computeAndKeep));
        if (result !== undefined) return result;
        await sleep(POLL_MS);
      }
    },
  };
});
