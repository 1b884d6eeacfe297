import type { GuardStore } from "../../core/commands/fenced-write-guard-command.ts";
import type { CommandStore } from "../../core/commands/store-without-lua.ts";
import { invalid } from "../../core/errors.ts";
import { findHolderCommands } from "../../core/lease/find-holder-commands.ts";
import { DEFAULT_NAMESPACE } from "../../core/store/env-vars.ts";
import { lockCommands } from "../memory/client/lock-commands.ts";
import { createSender } from "../memory/client/send-command.ts";

/**
 * The store members that send a guard to its namespace's object.
 *
 * `update` keeps a value in its lock's object, so that checking the lease and writing are atomic. A guard must therefore
 * know which object it means, and a bare token doesn't say. Following a lease to another namespace would move the values
 * that guards have already stored in the default object.
 */
export const GUARD_IN_NAMESPACE: Pick<CommandStore, "lockCommands"> & Pick<GuardStore, "guardCommand"> = {
  lockCommands: (store, namespace, emit) => ({ ...lockCommands(store, namespace, emit), namespace }),
  guardCommand: (store, namespace) => async (request, options, holder) => {
    if (namespace === undefined && namespaceOf(holder) !== DEFAULT_NAMESPACE)
      throw invalid(
        "each namespace's Durable Object has its own values, so pass your locks' namespace to " +
          `createGuard({ store, namespace }). Use "${DEFAULT_NAMESPACE}" if they have none, or for values that a ` +
          "guard stored without one.",
      );
    return createSender(store, namespace ?? "")("guard", [request], options);
  },
};

function namespaceOf(holder: object | undefined): string | undefined {
  return (findHolderCommands(holder) as { namespace?: string } | undefined)?.namespace;
}
