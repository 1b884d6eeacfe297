import type { GuardStore } from "../../core/commands/fenced-write-guard-command.ts";
import type { CommandStore } from "../../core/commands/store-without-lua.ts";
import { invalid } from "../../core/errors.ts";
import { DEFAULT_NAMESPACE } from "../../core/store/env-vars.ts";
import { lockCommands } from "../memory/client/lock-commands.ts";
import { createSender } from "../memory/client/send-command.ts";
import type { HoldfastBinding } from "./cloudflare-types.ts";

/** Bindings that have had a client outside the default namespace. A Worker may create a store per request. */
const bindingsWithNamespaces = new WeakSet<HoldfastBinding>();

/**
 * Returns the store members that send a guard to its namespace's object.
 *
 * `update` keeps a value in its lock's object, so that checking the lease and writing are atomic. Where a Worker uses
 * namespaces, its guards must therefore say which object they mean. Following the lease instead would move the values
 * that guards have already stored in the default object.
 */
export function guardInNamespace(
  binding: HoldfastBinding,
): Pick<CommandStore, "lockCommands"> & Pick<GuardStore, "guardCommand"> {
  return {
    lockCommands(store, namespace, emit) {
      // A missing binding is reported by the first call.
      if (binding && namespace !== DEFAULT_NAMESPACE) bindingsWithNamespaces.add(binding);
      return lockCommands(store, namespace, emit);
    },
    guardCommand: (store, namespace) => async (request, options) => {
      if (namespace === undefined && bindingsWithNamespaces.has(binding))
        throw invalid(
          "this Worker's locks use a namespace, and each namespace's Durable Object has its own values. Pass that " +
            `namespace to createGuard({ store, namespace }), or "${DEFAULT_NAMESPACE}" for values that a guard ` +
            "stored without one.",
        );
      return createSender(store, namespace ?? "")("guard", [request], options);
    },
  };
}
