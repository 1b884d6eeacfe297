import type { GuardStore } from "../../../core/commands/fenced-write-guard-command.ts";
import type { CommandStore } from "../../../core/commands/store-without-lua.ts";
import { invalid } from "../../../core/errors.ts";
import type { Reply, RunOptions, Store } from "../../../core/store/store.ts";
import type { FirstStore } from "../../../first/commands/is-first-command.ts";
import type { OnceStore } from "../../../once/commands/piggyback-on-lock-requests.ts";
import type { CronStore } from "../../../runs/commands/cron-store.ts";
import type { CombinedJobStore } from "../../../runs/commands/piggyback-job-commands.ts";
import type { CommandCall } from "../command-registry.ts";
import { combinedJobCommands, cronCommands, onceCommands } from "./cron-commands.ts";
import { lockCommands } from "./lock-commands.ts";
import { type CommandCallScript, createSender } from "./send-command.ts";

/**
 * A store that turns each command into a `CommandCall`, which `dispatchCommand` executes locally or remotely.
 *
 * @param factoryName - The factory function's name, for error messages.
 */
export function createCommandStore(
  factoryName: string,
  dispatchCommand: (call: CommandCall, options: RunOptions) => Promise<unknown>,
): Store {
  const store: CommandStore & GuardStore & CronStore & CombinedJobStore & OnceStore & FirstStore = {
    run(script, _keys, _args, options = {}) {
      const { call } = script as Partial<CommandCallScript>;
      return call
        ? (dispatchCommand(call, options) as Promise<Reply>)
        : Promise.reject(luaUnsupportedError(factoryName, script.name));
    },
    scan(cursor, pattern, count, options = {}) {
      // The pattern comes from `lockKeyScanPattern`: an escaped prefix, then `*}`.
      const namespace = pattern.slice(0, pattern.indexOf(":{"));
      const prefix = pattern.slice(0, -"*}".length).replace(/\\(.)/g, "$1");
      return createSender(store, namespace)("list-keys", [cursor, prefix, count], options);
    },
    lockCommands,
    cronCommands,
    carriedJobCommands: combinedJobCommands,
    onceCommands,
    surveyNames: (outerStore, namespace, names, options) =>
      createSender(outerStore, namespace)("list-locks", [names], options),
    guardCommand: (outerStore) => (request, options) =>
      createSender(outerStore, "")("guard", [request], options),
    firstCommand: (outerStore, namespace) => (request, options) =>
      createSender(outerStore, namespace)("first", [request], options),
  };
  return store;
}

function luaUnsupportedError(factoryName: string, scriptName: string): Error {
  return invalid(
    `${factoryName} doesn't support Lua, so it can't run the script "${scriptName}". Custom scripts, quorum nodes, and the ` +
      "lock service need Redis; holdfast/gateway provides it for tests. A store wrapper must keep every property: " +
      "{ ...store, run }.",
  );
}
