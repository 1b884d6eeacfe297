import { processEnv } from "../core/platform-and-env.ts";
import { findDatabase, readNamespace } from "../core/store/env-vars.ts";
import type { Store } from "../core/store/store.ts";

let cachedDefaultStore:
  | { readonly env: object; readonly settings: string; readonly store: Store }
  | undefined;

/**
 * Reusing the store lets concurrent `isFirst` calls share requests, which matters because a Worker can send only 50.
 */
export function reuseDefaultStore(newStore: Store, env: object = processEnv()): Store {
  const databaseCredentials = findDatabase(env);
  if (!databaseCredentials) return newStore;
  const settings = `${databaseCredentials.url} ${databaseCredentials.token} ${readNamespace(env)}`;
  if (cachedDefaultStore?.env !== env || cachedDefaultStore.settings !== settings)
    cachedDefaultStore = { env, settings, store: newStore };
  return cachedDefaultStore.store;
}
