import { Lock, type LockCreateConfig } from "@upstash/lock";
import { Redis } from "@upstash/redis/cloudflare";
import { createSingleCallWorker, TTL_MS } from "./create-worker.ts";

export default createSingleCallWorker(async (id, { url, token }) => {
  // The same class at runtime, but each entry point declares its own type.
  const redis = new Redis({ url, token, enableTelemetry: false }) as unknown as LockCreateConfig["redis"];
  const lock = new Lock({ id, redis, lease: TTL_MS });
  return (await lock.acquire()) && (await lock.release());
});
