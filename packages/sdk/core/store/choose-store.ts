import { invalid } from "../errors.ts";
import { createRestStore } from "./rest-store.ts";
import type { Store } from "./store.ts";
import { isRedisClient, wrongClient } from "./wrong-redis-client-error.ts";

/** Options that select a client's database. */
export interface StoreOption {
  /** The store to use. Default: `restStore()`, configured from environment variables. */
  readonly store?: Store;
  /**
   * Where to read the database's environment variables and `HOLDFAST_NAMESPACE`, such as a Worker's `env` or
   * SvelteKit's private variables. Can't be combined with `store`. Default: the process environment.
   */
  readonly env?: object;
}

export const STORE_OPTION_NAMES: readonly string[] = ["store", "env"];

/**
 * `apiName` is the public function that was called.
 *
 * @throws HoldfastError `invalid-argument` if `store` isn't a store. This includes `store: undefined`, because the
 * environment might specify an unintended database, where locks wouldn't exclude anyone.
 */
export function chooseStore(apiName: string, options: StoreOption): Store {
  const usageMessage = `${apiName} needs a store: { store: restStore({ url, token }) }`;
  if (!isOptionsObject(options)) throw wrongClient(usageMessage, options);
  const { store, env } = options;
  if (!("store" in options)) return createRestStore(apiName, env === undefined ? {} : { env });
  if (typeof store?.run !== "function") throw wrongClient(usageMessage, store);
  if (env !== undefined)
    throw invalid(`${apiName} takes "store" or "env", not both: "env" configures the default store.`);
  return store;
}

/** Passing a store, client, or URL instead of options is a common mistake. */
function isOptionsObject(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return !("run" in value || "url" in value || isRedisClient(value));
}
