import { processVariables } from "../core/platform.ts";
import type { Store } from "../core/store/store.ts";
import { findDatabase, readNamespace } from "../core/store/variables.ts";

/** The default store of the latest call, with its variables and what they said then. */
let latest: { readonly env: object; readonly settings: string; readonly store: Store } | undefined;

/**
 * Returns the default store of the previous call if the variables still say the same, and otherwise `created`. Calls at
 * the same time then share their requests, as those of one client do: a Worker may send only 50.
 */
export function reuseDefaultStore(created: Store, env: object = processVariables()): Store {
  const database = findDatabase(env);
  if (!database) return created;
  const settings = `${database.url} ${database.token} ${readNamespace(env)}`;
  if (latest?.env !== env || latest.settings !== settings) latest = { env, settings, store: created };
  return latest.store;
}
