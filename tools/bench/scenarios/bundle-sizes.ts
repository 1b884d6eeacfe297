import { bundledSize } from "../../../scripts/bundled-size.ts";
import { type Bench, beginMeasurement } from "../benchmark-runner.ts";
import { withVersion } from "../peers/lock-library-interface.ts";

/** Each import is measured with all its dependencies, as Wrangler reports it with `minify`. */
const IMPORTS: Record<string, string> = {
  holdfast: `export { createMutexes, restStore } from "../../../dist/mutex.js";`,
  "holdfast (all lock types)": `export { createLocks, restStore } from "../../../dist/index.js";`,
  [withVersion("@upstash/lock")]:
    `export { Lock } from "@upstash/lock"; export { Redis } from "@upstash/redis/cloudflare";`,
  [withVersion("redis-semaphore")]:
    `export { Mutex } from "redis-semaphore"; export { Redis } from "ioredis";`,
  [withVersion("redlock")]: `export { default } from "redlock"; export { Redis } from "ioredis";`,
  [withVersion("redlock-universal")]:
    `export { createLock, IoredisAdapter } from "redlock-universal"; export { Redis } from "ioredis";`,
  [withVersion("@verrou/core")]:
    `export { Verrou } from "@verrou/core"; export { redisStore } from "@verrou/core/drivers/redis"; export { Redis } from "ioredis";`,
};

export async function sizes(bench: Bench): Promise<void> {
  for (const [peer, code] of Object.entries(IMPORTS))
    beginMeasurement(bench, "mutex bundle size, including the client", peer)(
      "minified + gzip",
      "bytes",
      await bundledSize(code, import.meta.dirname),
    );
}
