import { processEnv } from "../core/platform.ts";
import { findDatabase, readNamespace } from "../core/store/env-vars.ts";
import type { Store } from "../core/store/store.ts";

let latest: { readonly env: object; readonly settings: string; readonly store: Store } | undefined;

/**
 * Reusing the store lets concurrent `isFirst` calls share requests, which matters because a Worker can send only 50.
 */
export function reuseDefaultStore(created: Store, env: object = processEnv()): Store {
  const database = findDatabase(env);
  if (!database) return created;
  const settings = `${database.url} ${database.token} ${readNamespace(env)}`;
  if (latest?.env !== env || latest.settings !== settings) latest = { env, settings, store: created };
  return latest.store;
}
