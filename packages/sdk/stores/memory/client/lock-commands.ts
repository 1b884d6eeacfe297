import { listNames } from "../../../core/commands/list-keys.ts";
import type { StoreCommands } from "../../../core/commands/lock-commands.ts";
import { withEvents } from "../../../core/commands/script-caller.ts";
import { checkValueKey } from "../../../core/commands/update-value-commands.ts";
import type { Emit, Verb } from "../../../core/events.ts";
import type { Store } from "../../../core/store/store.ts";
import { createSender, type SendCommand } from "./send-command.ts";

export function lockCommands(store: Store, namespace: string, emit: Emit): StoreCommands {
  const send = createSender(store, namespace);

  function senderWithEvents(
    operation: Verb,
    locks: readonly (string | { readonly name: string })[],
  ): SendCommand {
    const names = locks.map((lock) => (typeof lock === "string" ? lock : lock.name));
    return (command, args, options) => send(command, args, withEvents(options, emit, names, operation));
  }

  return {
    slotOf: () => 0,
    acquire: (target, claim, terms, mode, maxWaiters, options) =>
      senderWithEvents("acquire", [target])("acquire", [{ target, claim, terms }, mode, maxWaiters], options),
    acquireAll: (names, claim, terms, options) =>
      senderWithEvents("acquire", names)("acquire-all", [names, claim, terms], options),
    extend: (leases, options) => senderWithEvents("extend", leases)("extend", [leases], options),
    release: (leases, claim, options) =>
      senderWithEvents("release", leases)("release", [leases, claim], options),
    takeBack: (targets, claim, _terms, options) =>
      senderWithEvents("release", targets)("cancel", [targets, claim], options),
    convert: (name, claim, fence, mode, weight, options) =>
      senderWithEvents("extend", [name])("convert", [name, claim, { fence, mode, weight }], options),
    resize: (target, callId, options) =>
      senderWithEvents("extend", [target])("resize", [target, callId], options),
    forceRelease: (name, callId, options, leaseFilter) =>
      senderWithEvents("release", [name])("force-release", [name, callId, leaseFilter], options),
    inspect: (name, limit, options) => senderWithEvents("inspect", [name])("inspect", [name, limit], options),
    inspectAll: (names, limit, options) =>
      senderWithEvents("inspect", names)("inspect-all", [names, limit], options),
    latch: (name, request, options) => senderWithEvents("latch", [name])("latch", [name, request], options),
    list: (query, options) => listNames(store, namespace, query, options),
    values: {
      reportsRetries: true,
      async acquireAndRead(key, target, claim, terms, mode, maxWaiters, options) {
        checkValueKey(namespace, key);
        const request = { target, claim, terms };
        return senderWithEvents("acquire", [target])(
          "acquire-and-read",
          [key, request, mode, maxWaiters],
          options,
        );
      },
      writeAndRelease: (key, write, lease, claim, options) =>
        senderWithEvents("release", [lease])(
          "write-and-release",
          [key, write, { ...lease, ...claim }],
          options,
        ),
    },
  };
}
