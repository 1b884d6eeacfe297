import { invalid } from "../errors.ts";
import { createEmitter, type EventListener } from "../events.ts";
import { checkNamespace } from "../lock-names-and-keys.ts";
import type { Store, Subscribe } from "../store/store.ts";
import { checkKnown } from "../validate-arguments.ts";
import { checkStore, subscribeTo } from "./lock-client-connection.ts";
import type { LockCommands } from "./lock-commands.ts";
import { lockCommands } from "./lock-scripts.ts";

/** Options for `storeConnection`. */
export interface StoreConnectionOptions {
  /** Receives an event for each retry. */
  readonly onEvent?: EventListener;
}

/** The store side of a connection. */
export interface StoreConnection {
  readonly commands: LockCommands;
  /** Subscribes to a channel by the name the commands use. `undefined` if the store can't subscribe. */
  readonly subscribe: Subscribe | undefined;
}

/**
 * Returns a store's commands for one namespace, for proxying to clients that can't access the store. Performs no I/O,
 * so you can create one per namespace as needed. The commands don't validate their arguments, so check untrusted input
 * against `LIMITS`, `TOKEN_PATTERN`, `isChannel`, and the types.
 *
 * @throws HoldfastError `invalid-argument` if the store or namespace is invalid.
 * @example
 * ```ts
 * const { commands, subscribe } = storeConnection(store, "tenant-42");
 * const seen = await commands.inspect("invoice:42", 100, { signal });
 * ```
 */
export function storeConnection(
  store: Store,
  namespace: string,
  options: StoreConnectionOptions = {},
): StoreConnection {
  const { onEvent } = checkKnown(options, ["onEvent"], "storeConnection option");
  checkStore("storeConnection", store);
  checkNamespace(namespace);
  if (onEvent !== undefined && typeof onEvent !== "function") throw invalid("onEvent must be a function.");
  // Omit `cancelAll`, which batches attempts. A service that rewrites attempt IDs and owner tokens needs a separate
  // command for each attempt.
  const {
    cancelAll: _,
    values: _values,
    ...commands
  } = lockCommands(store, namespace, createEmitter(onEvent));
  return {
    commands,
    subscribe: subscribeTo(store, namespace),
  };
}
