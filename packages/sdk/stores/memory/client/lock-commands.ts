import { selectedMaxFence, upToFence } from "../../../core/commands/lease-selector.ts";
import { listNames } from "../../../core/commands/list-keys.ts";
import type { StoreCommands } from "../../../core/commands/lock-commands.ts";
import { withEvents } from "../../../core/commands/run-lock-script.ts";
import { checkValueKey } from "../../../core/commands/update-value-commands.ts";
import type { Emit, Verb } from "../../../core/events.ts";
import type { Store } from "../../../core/store/store.ts";
import { createSender, type SendCommand } from "./send-command.ts";

export function lockCommands(store: Store, namespace: string, emit: Emit): StoreCommands {
  const sendCommand = createSender(store, namespace);

  function createEventEmittingSender(
    operation: Verb,
    locks: readonly (string | { readonly name: string })[],
  ): SendCommand {
    const names = locks.map((lock) => (typeof lock === "string" ? lock : lock.name));
    return (command, args, options) =>
      sendCommand(command, args, withEvents(options, emit, names, operation));
  }

  const selectLeases: StoreCommands["selectLeases"] = async (name, options) => {
    const [lock] = await createEventEmittingSender("release", [name])("list-locks", [[name]], options);
    return upToFence(lock?.lastFence ?? 0);
  };

  return {
    slotOf: () => 0,
    acquire: (target, claim, terms, mode, maxWaiters, options) =>
      createEventEmittingSender("acquire", [target])(
        "acquire",
        [{ target, claim, terms }, mode, maxWaiters],
        options,
      ),
    acquireAll: (names, claim, terms, options) =>
      createEventEmittingSender("acquire", names)("acquire-all", [names, claim, terms], options),
    extend: (leases, options) => createEventEmittingSender("extend", leases)("extend", [leases], options),
    release: (leases, claim, options) =>
      createEventEmittingSender("release", leases)("release", [leases, claim], options),
    takeBack: (lockTargets, claim, _terms, options) =>
      createEventEmittingSender("release", lockTargets)("cancel", [lockTargets, claim], options),
    convert: (name, claim, fence, mode, weight, options) =>
      createEventEmittingSender("extend", [name])("convert", [name, claim, { fence, mode, weight }], options),
    resize: (lockTarget, callId, options) =>
      createEventEmittingSender("extend", [lockTarget])("resize", [lockTarget, callId], options),
    selectLeases,
    async forceRelease(name, callId, options, holder) {
      const selector = holder ?? (await selectLeases(name, options));
      const maxFence = selectedMaxFence(selector);
      const send = createEventEmittingSender("release", [name]);
      return send(
        "force-release",
        [name, callId, maxFence === undefined ? selector : undefined, maxFence],
        options,
      );
    },
    inspect: (name, limit, options) =>
      createEventEmittingSender("inspect", [name])("inspect", [name, limit], options),
    inspectAll: (names, limit, options) =>
      createEventEmittingSender("inspect", names)("inspect-all", [names, limit], options),
    latch: (name, request, options) =>
      createEventEmittingSender("latch", [name])("latch", [name, request], options),
    list: (query, options) => listNames(store, namespace, query, options),
    values: {
      reportsRetries: true,
      async acquireAndRead(key, target, claim, terms, mode, maxWaiters, options) {
        checkValueKey(namespace, key);
        const request = { target, claim, terms };
        return createEventEmittingSender("acquire", [target])(
          "acquire-and-read",
          [key, request, mode, maxWaiters],
          options,
        );
      },
      writeAndRelease: (key, valueWrite, lease, claim, options) =>
        createEventEmittingSender("release", [lease])(
          "write-and-release",
          [key, valueWrite, { ...lease, ...claim }],
          options,
        ),
    },
  };
}
