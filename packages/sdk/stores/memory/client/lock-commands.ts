import { listNames } from "../../../core/commands/list-keys.ts";
import type { StoreCommands } from "../../../core/commands/lock-commands.ts";
import { checkValueKey } from "../../../core/commands/value-commands.ts";
import type { Store } from "../../../core/store/store.ts";
import { sender } from "./send.ts";

/** The commands of locks in one namespace. */
export function lockCommands(store: Store, namespace: string): StoreCommands {
  const send = sender(store, namespace);
  return {
    slotOf: () => 0,
    acquire: (target, claim, terms, mode, maxWaiters, options) =>
      send("acquire", [{ target, claim, terms }, mode, maxWaiters], options),
    acquireAll: (names, claim, terms, options) => send("acquire-all", [names, claim, terms], options),
    extend: (leases, options) => send("extend", [leases], options),
    release: (leases, claim, options) => send("release", [leases, claim], options),
    takeBack: (targets, claim, _terms, options) => send("cancel", [targets, claim], options),
    convert: (name, claim, fence, mode, weight, options) =>
      send("convert", [name, claim, { fence, mode, weight }], options),
    resize: (target, call, options) => send("resize", [target, call], options),
    forceRelease: (name, call, options, only) => send("force-release", [name, call, only], options),
    inspect: (name, limit, options) => send("inspect", [name, limit], options),
    inspectAll: (names, limit, options) => send("inspect-all", [names, limit], options),
    latch: (name, ask, options) => send("latch", [name, ask], options),
    list: (query, options) => listNames(store, namespace, query, options),
    values: {
      reportsRetries: true,
      async acquireAndRead(key, target, claim, terms, mode, maxWaiters, options) {
        checkValueKey(namespace, key);
        const request = { target, claim, terms };
        return send("acquire-and-read", [key, request, mode, maxWaiters], options);
      },
      writeAndRelease: (key, write, lease, claim, options) =>
        send("write-and-release", [key, write, { ...lease, ...claim }], options),
    },
  };
}
