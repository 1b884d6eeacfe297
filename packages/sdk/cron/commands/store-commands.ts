import type { Store } from "../../core/index.ts";
import { withNamespaceCheck } from "../../core/store/check-namespace-variable.ts";
import { chooseNamespace } from "../../core/store/namespace.ts";
import { checkKeepsValues } from "../../core/store/wrong-redis-client-error.ts";
import { createKeyCommands } from "../../once/commands/key-record-commands.ts";
import type { CronCommands, Task } from "../../runs/commands/task-commands.ts";
import type { InspectsLocks } from "../../runs/commands/task-reader.ts";
import { jobCommands } from "./job-commands.ts";

/**
 * Creates cron commands for a store, which a service can expose to clients that must not access the store directly.
 * Performs no I/O. Command arguments aren't validated.
 *
 * @param namespace - Default: `HOLDFAST_NAMESPACE` if the store is configured from environment variables, otherwise
 * `holdfast`.
 * @param locks - The runs' locks, if they're in a different store.
 * @throws HoldfastError `invalid-argument` for an invalid store or namespace.
 */
export function storeCommands(store: Store, namespace?: string, locks?: InspectsLocks): CronCommands {
  checkKeepsValues("storeCommands", store);
  const checkedStore = withNamespaceCheck("storeCommands", store, namespace);
  return chooseNamespace(checkedStore, namespace).bind((currentNamespace) =>
    createNamespacedCommands(checkedStore, currentNamespace, locks),
  );
}

function createNamespacedCommands(
  store: Store,
  namespace: string,
  locks: InspectsLocks | undefined,
): CronCommands {
  const onceKeyCommands = createKeyCommands(store, namespace, locks);
  const cronJobCommands = jobCommands(store, namespace, locks);
  const commandsForTasks = (tasks: readonly Task[]) =>
    tasks.some((task) => "once" in task) ? onceKeyCommands : cronJobCommands;
  return {
    ...onceKeyCommands,
    ...cronJobCommands,
    begin: async (request, options) => commandsForTasks([request.task]).begin(request, options),
    finish: async (request, options) => commandsForTasks([request.task]).finish(request, options),
    look: async (request, options) => commandsForTasks(request.tasks).look(request, options),
  };
}
