import { storedChannel } from "../../core/commands/channels.ts";
import { subscribeTo } from "../../core/commands/connection.ts";
import type { Store } from "../../core/index.ts";
import type { BeginAsk, FinishAsk, Task, TaskCommands } from "../commands.ts";
import { beginScript, finishScript, forgetScript } from "../scripts.generated.ts";
import { isCronStore } from "./cron-store.ts";
import { createReader, type InspectsLocks, type Reader, type RunScript } from "./job-histories.ts";
import type { createJobList } from "./job-list.ts";
import { onceChannel, taskKeys, taskLock } from "./keys.ts";
import { decodeBegin, decodeFinish, decodeForget, isUnlisted, type RunDetails } from "./replies.ts";

/** Keeps the list of jobs up to date. Keys of `once` are not listed. */
export interface Listing extends Pick<ReturnType<typeof createJobList>, "add" | "noteFailure"> {
  listedForMs(ask: BeginAsk): number;
}

/** Creates the commands for the keys of `once`. Does no I/O. */
export function taskCommands(store: Store, namespace: string, locks?: InspectsLocks): TaskCommands {
  if (isCronStore(store)) return store.cronCommands(store, namespace, locks);
  return taskScripts(store, namespace, createReader(store, namespace, locks, scriptRunner(store)));
}

export function taskScripts(
  store: Store,
  namespace: string,
  reader: Reader,
  listing?: Listing,
): TaskCommands {
  const run = scriptRunner(store);
  return {
    async begin(ask, options) {
      const { task, keepForMs, lockAtMostForMs } = ask;
      const listedMs = listing?.listedForMs(ask) ?? 0;
      const reply = await run(beginScript, taskKeys(namespace, task), beginArguments(ask, listedMs), options);
      const begun = decodeBegin(reply);
      if ("job" in task && isUnlisted(reply))
        await listing?.add([task.job], Math.max(keepForMs, lockAtMostForMs, listedMs), options);
      return begun;
    },
    async finish(ask, options) {
      const { task, state, fence, round } = ask;
      const reply = decodeFinish(
        await run(finishScript, taskKeys(namespace, task), finishArguments(namespace, ask), options),
      );
      if ("job" in task && state === "failed")
        await listing?.noteFailure(task.job, `${fence}.${round}`, options);
      return reply;
    },
    async look({ tasks, results }, options) {
      const { now, found } = await reader.tasks(tasks, results, options);
      const withDetails = results && tasks.some((task) => "once" in task);
      return {
        now,
        records: found.map((task) => task && { ...task.record, ...(withDetails && { once: task.once }) }),
      };
    },
    forget: async ({ once, id, fence = 0 }, options) =>
      decodeForget(await run(forgetScript, taskKeys(namespace, { once }), [id, fence], options)),
    subscribe: subscribeTo(store, namespace),
  };
}

export function scriptRunner(store: Store): RunScript {
  return (script, keys, args, options) => store.run(script, keys, args.map(String), options);
}

function beginArguments(ask: BeginAsk, listedMs: number): unknown[] {
  return [
    ask.fence,
    ask.round,
    ask.lock,
    ask.attempts,
    ask.lockAtMostForMs,
    ask.lockAtLeastForMs,
    ask.keepForMs,
    ask.scheduledAt ?? "-",
    ask.schedule ?? "",
    ask.timeZone ?? "",
    encodeDetails(ask.task, ask.host, ask.metadata, null),
    ask.fingerprint,
    ask.id,
    ...[ask.held, ask.ends.running, ask.ends.busy].map(Number),
    readOccurrenceId(ask.task),
    listedMs,
    ask.missedAfterMs ?? 0,
  ];
}

function finishArguments(namespace: string, ask: FinishAsk): unknown[] {
  return [
    ask.fence,
    ask.round,
    ask.state,
    ask.result ?? "",
    Number(ask.remembered),
    ask.error ?? "",
    ask.keepForMs,
    encodeDetails(ask.task, ask.host, ask.metadata, ask.error),
    ask.lockAtMostForMs,
    ask.resultTypes ?? "",
    "once" in ask.task ? storedChannel(namespace, onceChannel(taskLock(ask.task))) : "",
  ];
}

function readOccurrenceId(task: Task): string {
  return "once" in task ? "" : task.occurrence;
}

function encodeDetails(
  task: Task,
  host: string | null,
  metadata: RunDetails["metadata"],
  error: string | null,
): string {
  return JSON.stringify({
    occurrence: readOccurrenceId(task),
    ...(host !== null && { host }),
    ...(metadata !== null && { metadata }),
    ...(error !== null && { error }),
  });
}
