import { listNames } from "../../../core/commands/list-keys.ts";
import type { StoreCommands } from "../../../core/commands/lock-commands.ts";
import { withEvents } from "../../../core/commands/script-caller.ts";
import { checkValueKey } from "../../../core/commands/value-commands.ts";
import type { Emit, Verb } from "../../../core/events.ts";
import type { Store } from "../../../core/store/store.ts";
import { type Send, sender } from "./send.ts";

export function lockCommands(store: Store, namespace: string, emit: Emit): StoreCommands {
  const send = sender(store, namespace);

  function sendAs(during: Verb, locks: readonly (string | { readonly name: string })[]): Send {
    const names = locks.map((lock) => (typeof lock === "string" ? lock : lock.name));
    return (command, args, options) => send(command, args, withEvents(options, emit, names, during));
  }

  return {
    slotOf: () => 0,
    acquire: (target, claim, terms, mode, maxWaiters, options) =>
      sendAs("acquire", [target])("acquire", [{ target, claim, terms }, mode, maxWaiters], options),
    acquireAll: (names, claim, terms, options) =>
      sendAs("acquire", names)("acquire-all", [names, claim, terms], options),
    extend: (leases, options) => sendAs("extend", leases)("extend", [leases], options),
    release: (leases, claim, options) => sendAs("release", leases)("release", [leases, claim], options),
    takeBack: (targets, claim, _terms, options) =>
      sendAs("release", targets)("cancel", [targets, claim], options),
    convert: (name, claim, fence, mode, weight, options) =>
      sendAs("extend", [name])("convert", [name, claim, { fence, mode, weight }], options),
    resize: (target, call, options) => sendAs("extend", [target])("resize", [target, call], options),
    forceRelease: (name, call, options, only) =>
      sendAs("release", [name])("force-release", [name, call, only], options),
    inspect: (name, limit, options) => sendAs("inspect", [name])("inspect", [name, limit], options),
    inspectAll: (names, limit, options) => sendAs("inspect", names)("inspect-all", [names, limit], options),
    latch: (name, request, options) => sendAs("latch", [name])("latch", [name, request], options),
    list: (query, options) => listNames(store, namespace, query, options),
    values: {
      reportsRetries: true,
      async acquireAndRead(key, target, claim, terms, mode, maxWaiters, options) {
        checkValueKey(namespace, key);
        const request = { target, claim, terms };
        return sendAs("acquire", [target])("acquire-and-read", [key, request, mode, maxWaiters], options);
      },
      writeAndRelease: (key, write, lease, claim, options) =>
        sendAs("release", [lease])("write-and-release", [key, write, { ...lease, ...claim }], options),
    },
  };
}
