import type { Store } from "../../packages/sdk/core/index.ts";

/** Returns the shard index for a lock name ("n7") or one of its keys. */
export function shardOf(nameOrKey: string, shards: number): number {
  return Number(/n(\d+)(?:\}|$)/.exec(nameOrKey)?.[1]) % shards;
}

/** Spreads locks across multiple servers, like Redis Cluster, and receives messages from all of them. */
export function shardedStore(stores: readonly Store[]): Store {
  const slotOf = (key: string) => shardOf(key, stores.length);
  return {
    slotOf,
    run(script, keys, args, options) {
      const [slot = 0, ...others] = new Set(keys.map(slotOf));
      if (others.length > 0) throw new Error(`the script ${script.name} got keys of several shards`);
      return (stores[slot] as Store).run(script, keys, args, options);
    },
    async subscribe(channel, onMessage, signal) {
      const controller = new AbortController();
      const abortAll = () => controller.abort();
      signal.addEventListener("abort", abortAll, { once: true });
      try {
        const streams = await Promise.all(
          stores.map((store) => store.subscribe?.(channel, onMessage, controller.signal)),
        );
        return { closed: Promise.race(streams.map((stream) => stream?.closed)).then(abortAll) };
      } catch (error) {
        abortAll();
        throw error;
      }
    },
  };
}
