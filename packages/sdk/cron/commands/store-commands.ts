import type { Store } from "../../core/index.ts";
import { checkKeepsValues } from "../../core/store/adapters.ts";
import { chooseNamespace } from "../../core/store/namespace.ts";
import { keyCommands } from "../../once/commands/key-commands.ts";
import type { CronCommands, Task } from "../../runs/commands/task-commands.ts";
import type { InspectsLocks } from "../../runs/commands/task-reader.ts";
import { jobCommands } from "./job-commands.ts";

/**
 * Creates the commands for a store. A service can offer them to clients that must not access the store. Does no I/O.
 * It does not check the arguments of commands.
 *
 * @param namespace - Default: the variable `HOLDFAST_NAMESPACE` if the store finds its database in variables, and
 *   otherwise `holdfast`.
 * @param locks - The locks of the runs, if they are not in this store.
 * @throws HoldfastError `invalid-argument` for an invalid store or namespace.
 */
export function storeCommands(store: Store, namespace?: string, locks?: InspectsLocks): CronCommands {
  checkKeepsValues("storeCommands", store);
  return chooseNamespace("storeCommands", store, namespace).bind((name) => commandsIn(store, name, locks));
}

function commandsIn(store: Store, namespace: string, locks: InspectsLocks | undefined): CronCommands {
  const ofKeys = keyCommands(store, namespace, locks);
  const ofJobs = jobCommands(store, namespace, locks);
  const commandsFor = (tasks: readonly Task[]) => (tasks.some((task) => "once" in task) ? ofKeys : ofJobs);
  return {
    ...ofKeys,
    ...ofJobs,
    begin: async (ask, options) => commandsFor([ask.task]).begin(ask, options),
    finish: async (ask, options) => commandsFor([ask.task]).finish(ask, options),
    look: async (ask, options) => commandsFor(ask.tasks).look(ask, options),
  };
}
