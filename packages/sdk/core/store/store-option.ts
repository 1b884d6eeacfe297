import { invalid } from "../errors.ts";
import { isRedisClient, wrongClient } from "./adapters.ts";
import { createRestStore } from "./rest-store.ts";
import type { Store } from "./store.ts";

/** The options that say which database a client uses. */
export interface StoreOption {
  /** The database. Default: `restStore()`, which finds the usual variables. */
  readonly store?: Store;
  /**
   * The object in which to look for the database's variables and for `HOLDFAST_NAMESPACE`, such as a Worker's `env` or
   * SvelteKit's private variables. It cannot be combined with `store`. Default: the variables of the process.
   */
  readonly env?: object;
}

export const STORE_OPTION: readonly string[] = ["store", "env"];

/**
 * Returns the store that the options name, or the default one. `maker` is the public function that was called.
 *
 * @throws HoldfastError `invalid-argument` for something else than a store. That includes `store: undefined`: the
 * variables may name another database than the one that was meant, and locks there would exclude nobody.
 */
export function chooseStore(maker: string, options: StoreOption): Store {
  const needs = `${maker} needs a store: { store: restStore({ url, token }) }`;
  if (!isOptions(options)) throw wrongClient(needs, options);
  const { store, env } = options;
  if (!("store" in options)) return createRestStore(maker, env === undefined ? {} : { env });
  if (typeof store?.run !== "function") throw wrongClient(needs, store);
  if (env !== undefined)
    throw invalid(`${maker} takes store or env, not both: env is for the default store.`);
  return store;
}

/** A store, a client or an address in the place of the options is a common mistake. */
function isOptions(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return !("run" in value || "url" in value || isRedisClient(value));
}
