import type { GuardCommand, GuardStore } from "../../core/commands/fenced-write-guard-command.ts";
import type { CommandStore } from "../../core/commands/store-without-lua.ts";
import { invalid } from "../../core/errors.ts";
import type { Lease } from "../../core/lease/lease.ts";
import { findOutermostLease } from "../../core/lease/reentrant-lease.ts";
import { DEFAULT_NAMESPACE } from "../../core/store/env-vars.ts";
import type { Store } from "../../core/store/store.ts";
import { lockCommands } from "../memory/client/lock-commands.ts";
import { createSender } from "../memory/client/send-command.ts";
import type { CommandCall } from "../memory/command-registry.ts";
import type { HoldfastBinding } from "./cloudflare-types.ts";
import { versionMismatchError } from "./wire-protocol.ts";

// `update` keeps a value in its lock's object, so that checking the lease and writing are atomic. A guard's keys have no
// namespace, so every guard checks its token and keeps its value in the default object. A guard that knows of another
// namespace then repeats the action in that namespace's object, whose value counts if `update` wrote it last.

/** The store members that carry a lease's namespace to a guard. */
export function guardAcrossObjects(
  binding: HoldfastBinding,
): Pick<CommandStore, "lockCommands"> & Pick<GuardStore, "guardCommand"> {
  return {
    lockCommands: (store, namespace, emit) => ({ ...lockCommands(store, namespace, emit), namespace }),
    guardCommand: (store) => createGuardCommand(binding, store),
  };
}

function createGuardCommand(binding: HoldfastBinding, store: Store): GuardCommand {
  return async (request, options, caller) => {
    const namespace = caller?.namespace ?? (caller?.lease && namespaceOf(caller.lease));
    if (namespace === undefined) checkNotUpdatedElsewhere(binding, request.key);
    const reply = await createSender(store, "")("guard", [request], options);
    if (reply.fence !== request.fence || namespace === undefined || namespace === DEFAULT_NAMESPACE)
      return reply;
    const copyReply = await createSender(store, namespace)("guard-copy", [request], options).catch(
      ignoreOlderObject,
    );
    return copyReply?.isUpdated ? copyReply : reply;
  };
}

/** Until a deployment reaches the object, it lacks the command, and guards use only the default object as they did. */
function ignoreOlderObject(error: unknown): undefined {
  if (
    (error as Error | undefined)?.message !== versionMismatchError("the Worker", "its Durable Object").message
  )
    throw error;
}

/** Accepts a lease, or a job's or `once` call's argument. A leadership or another store's lease has no namespace. */
function namespaceOf(holder: object): string | undefined {
  const lease = findOutermostLease((holder as { lease?: Lease }).lease ?? holder);
  return (lease?.keeper.commands as { namespace?: string } | undefined)?.namespace;
}

const MAX_REMEMBERED_KEYS = 1000;

/** The keys that this isolate recently updated outside the default namespace. A Worker may create a store per request. */
const updatedKeysByBinding = new WeakMap<HoldfastBinding, Set<unknown>>();

export function rememberUpdatedKey(
  binding: HoldfastBinding,
  { namespace, command, args: [key] }: CommandCall,
): void {
  if (command !== "acquire-and-read" || namespace === DEFAULT_NAMESPACE) return;
  const keys = updatedKeysByBinding.get(binding) ?? new Set();
  updatedKeysByBinding.set(binding, keys.add(key));
  if (keys.size > MAX_REMEMBERED_KEYS) keys.delete(keys.values().next().value);
}

/**
 * A bare token doesn't reveal its namespace. Following this isolate's memory would make the answer depend on which
 * isolate runs the call, so the memory only serves to report the mistake.
 */
function checkNotUpdatedElsewhere(binding: HoldfastBinding, key: string): void {
  if (updatedKeysByBinding.get(binding)?.has(key))
    throw invalid(
      `update keeps ${JSON.stringify(key)} in its namespace's Durable Object, which a guard can't find from a fencing ` +
        "token alone. Pass your locks' namespace to createGuard({ store, namespace }).",
    );
}
