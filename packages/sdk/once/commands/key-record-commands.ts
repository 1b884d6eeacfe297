import { subscribeTo } from "../../core/commands/lock-client-connection.ts";
import { namespacedChannel } from "../../core/commands/notification-channels.ts";
import type { Store } from "../../core/index.ts";
import { isCronStore } from "../../runs/commands/cron-store.ts";
import { decodeBegin, decodeFinish, decodeForget } from "../../runs/commands/decode-replies.ts";
import { forgetUnlessHeld } from "../../runs/commands/forget-crashed-key.ts";
import { onceChannel, taskKeys, taskLock } from "../../runs/commands/redis-key-names.ts";
import { sendScript } from "../../runs/commands/send-script.ts";
import type { BeginAsk, FinishAsk, TaskCommands } from "../../runs/commands/task-commands.ts";
import { createTaskReader, type InspectsLocks } from "../../runs/commands/task-reader.ts";
import { beginOnceScript, finishOnceScript, forgetScript } from "./scripts.generated.ts";

/** Creates the commands for `once` keys without pulling cron code into the bundle. Performs no I/O. */
export function createKeyCommands(store: Store, namespace: string, locks?: InspectsLocks): TaskCommands {
  if (isCronStore(store)) return store.cronCommands(store, namespace, locks);
  const readTasks = createTaskReader(store, namespace, locks);
  const look: TaskCommands["look"] = async ({ tasks, results, details }, options) => {
    const { now, found } = await readTasks(tasks, results, options, details);
    return {
      now,
      records: found.map(
        (foundKey) =>
          foundKey && { ...foundKey.record, ...((results || details) && { once: foundKey.once }) },
      ),
    };
  };
  return {
    begin: async (request, options) =>
      decodeBegin(
        await sendScript(
          store,
          beginOnceScript,
          taskKeys(namespace, request.task),
          beginArguments(request),
          options,
        ),
      ),
    finish: async (request, options) =>
      decodeFinish(
        await sendScript(
          store,
          finishOnceScript,
          taskKeys(namespace, request.task),
          finishArguments(namespace, request),
          options,
        ),
      ),
    look,
    forget: forgetUnlessHeld(look, async ({ once, id, fence = 0, lostFence = 0 }, options) =>
      decodeForget(
        await sendScript(store, forgetScript, taskKeys(namespace, { once }), [id, fence, lostFence], options),
      ),
    ),
    subscribe: subscribeTo(store, namespace),
  };
}

function beginArguments(request: BeginAsk): unknown[] {
  const { fence, round, lock, attempts, lockAtMostForMs, keepForMs, fingerprint, held, ends } = request;
  return [
    fence,
    round,
    lock,
    attempts,
    lockAtMostForMs,
    keepForMs,
    fingerprint,
    Number(held),
    Number(ends.busy),
  ];
}

function finishArguments(namespace: string, request: FinishAsk): unknown[] {
  return [
    request.fence,
    request.round,
    request.state,
    request.result ?? "",
    request.resultTypes ?? "",
    Number(request.remembered),
    request.error ?? "",
    request.keepForMs,
    request.lockAtMostForMs,
    namespacedChannel(namespace, onceChannel(taskLock(request.task))),
  ];
}
