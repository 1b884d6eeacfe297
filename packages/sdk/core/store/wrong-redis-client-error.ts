import { type HoldfastError, invalid } from "../errors.ts";
import type { Store } from "./store.ts";

/**
 * Returns the name of the store adapter for a Redis client, or `undefined` for other values. Detects the client by its
 * methods instead of its class, because the class may come from another copy of the client's package.
 */
function suggestAdapter(client: unknown): string | undefined {
  const hasMethod = (name: string) => hasFunction(client, name);
  if (hasMethod("createBuiltinCommand")) return "ioredisStore(client) from holdfast/redis";
  if (hasMethod("sendCommand") && hasMethod("connect")) return "nodeRedisStore(client) from holdfast/redis";
  if (hasMethod("evalsha") && hasMethod("pipeline")) return "upstashStore(client) from holdfast/upstash";
  return undefined;
}

function hasFunction(value: unknown, name: string): boolean {
  return typeof (value as Record<string, unknown> | undefined)?.[name] === "function";
}

export function isRedisClient(value: unknown): boolean {
  return suggestAdapter(value) !== undefined;
}

/**
 * Builds the error for an unexpected argument. Suggests the right call if it was a different client, a Durable Object
 * binding, or a mock client.
 */
export function wrongClient(needs: string, client: unknown): HoldfastError {
  const suggestedAdapter = suggestAdapter(client);
  // Don't suggest the adapter that was just called. If that adapter rejected its own kind of client, the value is an
  // outdated client or a pipeline, and no store can use those.
  const isOtherAdapter =
    suggestedAdapter !== undefined &&
    !needs.startsWith(suggestedAdapter.slice(0, suggestedAdapter.indexOf("(")));
  if (isOtherAdapter) return invalid(`${needs}. For this client, use ${suggestedAdapter}.`);
  if (hasFunction(client, "idFromName"))
    return invalid(`${needs}. For this binding, use durableObjectStore(env.HOLDFAST) instead.`);
  const hasRedisCommands = ["get", "set", "eval"].some((command) => hasFunction(client, command));
  return invalid(hasRedisCommands ? `${needs}. ${MOCK_CLIENT_HINT}` : `${needs}.`);
}

/** Mock clients can't run the lock scripts. */
const MOCK_CLIENT_HINT = "In tests, use memoryStore() from holdfast/memory instead of a mock client.";

/**
 * @throws HoldfastError `invalid-argument` unless `store` can hold values. A quorum only supports exclusive locks.
 * `apiName` is the public function that was called.
 */
export function checkKeepsValues(apiName: string, store: Store): void {
  if (typeof store?.run !== "function")
    throw wrongClient(`${apiName} needs a store, such as restStore({ url, token })`, store);
  if (store.locksOnly)
    throw invalid(
      `${apiName} stores values, but a quorum doesn't replicate values and supports only exclusive locks. ` +
        "Use a single-database store.",
    );
}
