import { checkKnown } from "../check.ts";
import { invalid } from "../errors.ts";
import { type EventListener, emitter } from "../events.ts";
import { checkNamespace } from "../names.ts";
import type { Store, Subscribe } from "../store/store.ts";
import { checkStore, subscribeTo } from "./connection.ts";
import type { LockCommands } from "./lock-commands.ts";
import { lockCommands } from "./lock-scripts.ts";

/** The options of `storeConnection`. */
export interface StoreConnectionOptions {
  /** Receives an event for each retry. */
  readonly onEvent?: EventListener;
}

/** The store's end of a connection. */
export interface StoreConnection {
  readonly commands: LockCommands;
  /** Subscribes to a channel as the commands name it; `undefined` if the store cannot subscribe. */
  readonly subscribe: Subscribe | undefined;
}

/**
 * The commands of a namespace of a store, for code that passes them on to clients without access to the store. Does
 * no I/O, so you can create one per namespace as needed. It does not validate arguments: check those from outside
 * with `LIMITS`, `TOKEN_PATTERN`, `isChannel` and the types.
 *
 * @throws HoldfastError `invalid-argument` for a store or namespace that cannot work.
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
  // Omitted, since a service that changes claims must see the command of each attempt.
  const { cancelAll: _, values: _values, ...commands } = lockCommands(store, namespace, emitter(onEvent));
  return {
    commands,
    subscribe: subscribeTo(store, namespace),
  };
}
