import { isCommandStore } from "../../core/commands/command-store.ts";
import { workScripts } from "../../core/commands/work.ts";
import type { Emit } from "../../core/events.ts";
import type { Store } from "../../core/index.ts";
import { decodeFinishWithRelease } from "../../runs/commands/carried-commands.ts";
import type { CarriedJobCommands, CarriedJobStore } from "../../runs/commands/carried-job-commands.ts";
import { isCronStore } from "../../runs/commands/cron-store.ts";
import { taskKeys } from "../../runs/commands/keys.ts";
import { decodeBegin, isUnlisted } from "../../runs/commands/replies.ts";
import { sendScript } from "../../runs/commands/send-script.ts";
import { listedForMs } from "../schedule/retention.ts";
import { beginArguments, finishArguments } from "./arguments.ts";
import { createJobList } from "./job-list.ts";
import {
  acquireAndBeginJobScript,
  finishAndReleaseJobScript,
  withdrawJobStartScript,
} from "./scripts.generated.ts";

/**
 * Whether the store can combine job commands with lock requests, through scripts or its own `carriedJobCommands`. A
 * store from an older copy of this package may support neither.
 */
export function carriesJobs(store: Store): boolean {
  return "carriedJobCommands" in store || !(isCronStore(store) || isCommandStore(store));
}

/** Job commands that piggyback on acquiring and releasing the lock. Check `carriesJobs` first. */
export function carriedJobCommands(store: Store, namespace: string, emit: Emit): CarriedJobCommands {
  if ("carriedJobCommands" in store) {
    const own = (store as CarriedJobStore).carriedJobCommands(store, namespace);
    return {
      ...own,
      acquireAndBegin: (ask, ...acquire) =>
        own.acquireAndBegin({ ...ask, listedMs: listedForMs(ask) }, ...acquire),
    };
  }
  const scripts = workScripts(store, namespace, emit);
  const list = createJobList(store, namespace);
  return {
    async acquireAndBegin(ask, ...acquire) {
      const args = [...beginArguments({ ...ask, fence: 0, round: 1, held: false }), Number(ask.wouldQueue)];
      const keys = taskKeys(namespace, ask.task);
      const { lock, work } = await scripts.acquire(
        { script: acquireAndBeginJobScript, keys, args },
        ...acquire,
      );
      return { lock, work: { ...decodeBegin(work), ...(isUnlisted(work) && { isUnlisted: true }) } };
    },
    async finishAndRelease(ask, lease, claim, options) {
      const keys = taskKeys(namespace, ask.task);
      const work = { script: finishAndReleaseJobScript, keys, args: finishArguments(ask) };
      const reply = decodeFinishWithRelease(await scripts.release(work, lease, claim, options));
      // Omit the release's options, which would retry this write for the rest of the lease.
      await list.noteEnd(ask, {});
      return reply;
    },
    withdrawStart: ({ task, id, keepForMs, lockAtMostForMs }, options) =>
      sendScript(
        store,
        withdrawJobStartScript,
        taskKeys(namespace, task),
        [id, keepForMs, lockAtMostForMs],
        options,
      ),
    listJob: list.noteStart,
  };
}
