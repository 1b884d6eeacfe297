import type { RunOptions, Script, Store } from "../../../core/store/store.ts";
import type { CommandCall, Commands } from "../command-registry.ts";
import type { CommandContext } from "../database/database.ts";

// Every command is sent through the store's `run` method, as a script object that holds a `CommandCall` instead of Lua.
// As with any other store, a wrapper (`{ ...store, run }`) can then count, delay, duplicate, or fail requests.

export interface CommandCallScript extends Script {
  readonly call: CommandCall;
}

type CommandArguments<Command> = Command extends (context: CommandContext, ...args: infer Args) => unknown
  ? Args
  : never;

export type SendCommand = <Name extends keyof Commands>(
  command: Name,
  args: CommandArguments<Commands[Name]>,
  options: RunOptions,
) => Promise<ReturnType<Commands[Name]>>;

export function createSender(store: Pick<Store, "run">, namespace: string): SendCommand {
  return async (command, args, options) => {
    const call = { namespace, command, args };
    const script: CommandCallScript = { name: command, source: "", digest: "", keyLockingDigest: "", call };
    return (await store.run(script, [], [], options)) as ReturnType<Commands[typeof command]>;
  };
}
