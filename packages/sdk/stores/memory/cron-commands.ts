import { subscribeTo } from "../../core/commands/connection.ts";
import type { RunOptions, Store } from "../../core/store/store.ts";
import type { OnceCommands } from "../../once/commands/once-commands.ts";
import type { CronStoreCommands } from "../../runs/commands/cron-store.ts";
import type { InspectsLocks } from "../../runs/commands/task-reader.ts";
import type { Step } from "./database/database.ts";
import { stepRunner } from "./database/run.ts";
import { begin } from "./jobs/begin.ts";
import { finish } from "./jobs/finish.ts";
import { acquireAndBegin, finishAndRelease, withdrawStart } from "./jobs/once.ts";
import { type HasEnded, look, readHistory, readJobs } from "./jobs/read.ts";
import { removeJob } from "./jobs/remove.ts";
import { forget, reopen } from "./jobs/reset.ts";
import { type AttemptId, listRunning } from "./jobs/task.ts";
import { KEEP_MS } from "./lock/lock.ts";
import { lockCommands } from "./lock-commands.ts";

/** The commands of jobs and `once` in one namespace. `locks`: those of the runs, if they are not this store's. */
export function cronCommands(
  store: Store,
  namespace: string,
  locks: InspectsLocks | undefined,
): CronStoreCommands {
  const run = stepRunner(store, namespace);
  const ownLocks = lockCommands(store, namespace);

  /** Runs a command that must know which of the running attempts have lost their lease. */
  async function read<T>(
    name: string,
    options: RunOptions,
    command: (step: Step, hasEnded: HasEnded) => T,
  ): Promise<T> {
    const lost = new Set<AttemptId>();
    for (const { lock, attempt, ageMs } of await run("look", options, listRunning)) {
      const { kind = "unused", holders } = await (locks?.inspect(lock) ?? ownLocks.inspect(lock, 1, options));
      // Within a minute, a lock would be remembered. So an unknown one may be in another store.
      if (kind === "unused" && ageMs <= KEEP_MS) continue;
      if (holders.every(({ fence }) => fence !== attempt.fence)) lost.add(attempt);
    }
    return run(name, options, (step) =>
      command(step, (task) => step.now >= task.deadline || lost.has(task.latest)),
    );
  }

  return {
    begin: (ask, options) => run("begin", options, (step) => begin(step, ask)),
    finish: (ask, options) => run("finish", options, (step) => finish(step, ask)),
    forget: (ask, options) => run("forget", options, (step) => forget(step, ask)),
    removeJob: ({ job }, options) => run("remove-job", options, (step) => removeJob(step, job)),
    reopen: ({ force, ...task }, options) =>
      read("reopen", options, (step, hasEnded) => reopen(step, task, force, hasEnded)),
    look: ({ tasks, results }, options) =>
      read("look", options, (step, hasEnded) => ({
        now: step.now,
        records: tasks.map((task) => look(step, task, results, hasEnded)),
      })),
    history: ({ job, limit }, options) =>
      read("history", options, (step, hasEnded) => readHistory(step, job, limit, hasEnded)),
    jobs: ({ prefix, limit }, options) =>
      read("history", options, (step, hasEnded) => readJobs(step, prefix, limit, hasEnded)),
    subscribe: subscribeTo(store, namespace),
  };
}

export function onceCommands(store: Store, namespace: string): OnceCommands {
  const run = stepRunner(store, namespace);
  return {
    acquireAndBegin: (ask, target, claim, terms, mode, maxWaiters, options) =>
      run("acquire-and-begin", options, (step) =>
        acquireAndBegin(step, ask, { target, claim, terms }, mode, maxWaiters),
      ),
    finishAndRelease: (ask, lease, claim, options) =>
      run("finish-and-release", options, (step) => finishAndRelease(step, ask, { ...lease, ...claim })),
    withdrawStart: (call, options) => run("withdraw-start", options, (step) => withdrawStart(step, call)),
  };
}
