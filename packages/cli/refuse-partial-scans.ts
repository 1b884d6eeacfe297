import type { Store } from "@holdfast/sdk";
import type { Redis } from "ioredis";
import { EXIT, Failure } from "./failures-and-exit-codes.ts";

/** Enough slots that one node of a balanced cluster is all but certain to lack some. */
const PROBE_KEY_COUNT = 64;

/**
 * Makes listing fail on one node of a Redis Cluster. The node redirects other commands for keys that it lacks, but its
 * SCAN silently leaves them out.
 */
export function refusePartialScans(store: Store, client: Redis): Store {
  const { scan } = store;
  if (!scan) return store;
  let isPartial: boolean | undefined;
  return {
    ...store,
    async scan(cursor, pattern, count, options) {
      // Scan first, so that an outage gets the store's timeout and error.
      const page = await scan(cursor, pattern, count, options);
      isPartial ??= await redirectsKeys(client, pattern.slice(0, pattern.indexOf(":{")));
      if (isPartial)
        throw new Failure(
          EXIT.config,
          "HOLDFAST_REDIS_URL is one node of a Redis Cluster, so the list would be incomplete. Use an unclustered " +
            "database, or call locks.list() with a cluster client: ioredisStore(new Cluster(nodes)).",
        );
      return page;
    },
  };
}

/** A cluster behind one address redirects nothing. The keys are in the namespace because an ACL may deny others. */
async function redirectsKeys(client: Redis, namespace: string): Promise<boolean> {
  const info = await client.info("cluster").catch(() => undefined);
  if (info !== undefined && !info.includes("cluster_enabled:1")) return false;
  const reads = Array.from({ length: PROBE_KEY_COUNT }, (_, i) => client.get(`${namespace}:{${i}}:probe`));
  const results = await Promise.allSettled(reads);
  return results.some((result) => result.status === "rejected" && /^MOVED /.test(result.reason?.message));
}
