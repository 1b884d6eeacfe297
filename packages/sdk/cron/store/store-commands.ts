import type { RunOptions, Store } from "../../core/index.ts";
import { checkNamespace } from "../../core/names.ts";
import { checkKeepsValues } from "../../core/store/adapters.ts";
import type { CronCommands, JobHistory, Reopened, Task } from "../commands.ts";
import { listedForMs } from "../schedule/retention.ts";
import { removeJobScript, reopenScript } from "../scripts.generated.ts";
import { isCronStore } from "./cron-store.ts";
import { createReader, type InspectsLocks, type Reader, type RunScript } from "./job-histories.ts";
import { createJobList, isThere } from "./job-list.ts";
import { readJobs } from "./job-overview.ts";
import { jobKeys, taskKeys } from "./keys.ts";
import { decodeRemoveJob, decodeReopen, type FoundJob, newerFormat } from "./replies.ts";
import { type Listing, scriptRunner, taskScripts } from "./task-commands.ts";

/**
 * Creates the commands for a store. A service can offer them to clients that must not access the store. Does no I/O.
 * It does not check the arguments of commands.
 *
 * @param locks - The locks of the runs, if they are not in this store.
 * @throws HoldfastError `invalid-argument` for an invalid store or namespace.
 */
export function storeCommands(store: Store, namespace = "holdfast", locks?: InspectsLocks): CronCommands {
  checkKeepsValues("storeCommands", store);
  checkNamespace(namespace);
  if (isCronStore(store)) return store.cronCommands(store, namespace, locks);

  const run = scriptRunner(store);
  const reader = createReader(store, namespace, locks, run);
  const list = createJobList(store, namespace, run);
  const listing: Listing = { listedForMs, add: list.add, noteFailure: list.noteFailure };

  return {
    ...taskScripts(store, namespace, reader, listing),
    async history({ job, limit }, options) {
      const [found] = await readJobs(reader, [job], limit, options);
      if (!found || found.unknown) throw newerFormat();
      return toHistory(found);
    },
    async jobs({ prefix, cursor, limit }, options) {
      const { names, cursor: next } = await list.page(prefix, cursor, options);
      const jobs = await readJobs(reader, names, limit, options);
      const removedJobs = jobs.filter((job) => !isThere(job)).map(({ job }) => job);
      const shown = jobs.filter(isThere);
      return {
        jobs: shown.map((found) => ({ job: found.job, ...toHistory(found) })),
        cursor: await list.remove(removedJobs, next, options),
      };
    },
    reopen: async ({ force, ...task }, options) => reopen(reader, run, namespace, { task, force }, options),
    removeJob: async ({ job }, options) =>
      decodeRemoveJob(await run(removeJobScript, jobKeys(namespace, job), [], options)),
  };
}

function toHistory({ job: _, unknown: __, ...history }: FoundJob): JobHistory {
  return history;
}

/**
 * Allows an occurrence that failed or was abandoned to run again, with all of its attempts. It starts with the next
 * delivery. With `force`, so does one that succeeded.
 *
 * @throws HoldfastError `refused` for a record of a later version, and the errors of the store's `run`.
 */
export async function reopenTask(
  store: Store,
  namespace: string,
  task: Task,
  { force = false, ...options }: RunOptions & { readonly force?: boolean } = {},
): Promise<Reopened> {
  checkNamespace(namespace);
  if (isCronStore(store))
    return store.cronCommands(store, namespace, undefined).reopen({ ...task, force }, options);
  const run = scriptRunner(store);
  return reopen(createReader(store, namespace, undefined, run), run, namespace, { task, force }, options);
}

async function reopen(
  reader: Reader,
  run: RunScript,
  namespace: string,
  { task, force }: { readonly task: Task; readonly force: boolean },
  options: RunOptions,
): Promise<Reopened> {
  // A killed run is recorded as running until its deadline. Only its lock shows that it has ended.
  const [found] = (await reader.tasks([task], false, options)).found;
  const abandonedId = found?.record.state === "abandoned" ? found.runId : "";
  return decodeReopen(
    await run(reopenScript, taskKeys(namespace, task), [Number(force), abandonedId], options),
  );
}
